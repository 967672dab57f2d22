import { Command } from 'commander';
import type { TestOptions } from '../../round/plan/options.ts';
import { noteIdleOptions } from '../idle-options.ts';
import { addRunOptions, idleSuite, TOKEN_HELP } from '../run-tests/test-command.ts';

/** `labs replay TOKEN|FILE` */
export function replayCommand(): Command {
  const command = new Command('replay').description('repeat a run exactly').argument('[token]', TOKEN_HELP);
  noteIdleOptions(command, idleSuite);
  return addRunOptions(command).action(async (token: string | undefined, options: TestOptions) => {
    const { replay } = await import('../run-tests/run-tests.ts');
    process.exitCode = await replay(token, options);
  });
}
