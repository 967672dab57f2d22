import { Command } from 'commander';
import { noteIdleOptions } from '../options/idle-options.ts';
import type { DemoOptions } from './run-demo.ts';

/** `labs demo` */
export function demoCommand(): Command {
  const command = new Command('demo')
    .description('plant a bug in a small program, and watch labs find it')
    .argument(
      '[bug]',
      'a planted bug of the package labs-reference, such as R21 (default: a stale read in a small auction)',
    )
    .option('--go', 'use a program in Go instead of TypeScript')
    .option('--exercise <dir>', 'only write the broken program into a new folder, for you to debug')
    .option('--html <file>', 'file for the web page that shows the run', 'labs-demo.html')
    .option('--no-open', 'do not start a browser');
  noteIdleOptions<DemoOptions>(command, ({ exercise }) => ({
    html: exercise !== undefined && '--exercise runs nothing, and writes no page',
  }));
  return command.action(async (bug: string | undefined, options: DemoOptions) => {
    const { runDemo } = await import('./run-demo.ts');
    process.exitCode = await runDemo(bug, options);
  });
}
