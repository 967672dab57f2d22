import chalk from 'chalk';

/** Shows an address in the user's browser, or says that there is none. */
export async function openBrowser(url: string): Promise<void> {
  const complain = () => console.log(chalk.dim('  No browser could be started. Open the address yourself.'));
  const { default: open } = await import('open');
  await open(url).then((child) => child.on('error', complain), complain);
}
