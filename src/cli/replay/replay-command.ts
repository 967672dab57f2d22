import { Command } from 'commander';
import type { TestOptions } from '../../round/plan/options.ts';
import { noteIdleOptions } from '../options/idle-options.ts';
import { addRunOptions, idleSuite, TOKEN_HELP } from '../options/run-options.ts';

/** `labs replay TOKEN|FILE` */
export function replayCommand(): Command {
  const command = new Command('replay').description('repeat a run exactly').argument('[token]', TOKEN_HELP);
  noteIdleOptions(command, idleSuite);
  return addRunOptions(command).action(async (token: string | undefined, options: TestOptions) => {
    const { runReplay } = await import('./run-replay.ts');
    process.exitCode = await runReplay(token, options);
  });
}
