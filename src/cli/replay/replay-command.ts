import { Command } from 'commander';
import type { TestOptions } from '../../plan/options.ts';
import { noteIdleOptions } from '../idle-options.ts';
import { addRunOptions, idleSuite } from '../run-tests/test-command.ts';

/** `labs replay TOKEN|FILE` */
export function replayCommand(): Command {
  const command = new Command('replay')
    .description('repeat a run exactly')
    .argument(
      '[token]',
      'the number of an error or warning in the last report (default: 1), a test name, a replay token, or a file from `labs shrink`',
    );
  noteIdleOptions(command, idleSuite);
  return addRunOptions(command).action(async (token: string | undefined, options: TestOptions) => {
    const { replay } = await import('../run-tests/run-tests.ts');
    process.exitCode = await replay(token, options);
  });
}
