import { Command, Option } from 'commander';

/** `labs diff <run> <run>` */
export function diffCommand(): Command {
  return new Command('diff')
    .description('compare two gradings of a class, lowered scores first')
    .argument('<before>', 'the earlier run folder')
    .argument('<after>', 'the later run folder')
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'))
    .action(async (before: string, after: string, options: { reporter: string }) => {
      const { runDiff } = await import('./run-diff.ts');
      process.exitCode = runDiff(before, after, options);
    });
}
