import { Command } from 'commander';
import { addRunOptions } from '../run-tests/test-command.ts';
import type { TestOptions } from '../run-tests/test-options.ts';

/** `labs replay TOKEN|FILE` */
export function replayCommand(): Command {
  const command = new Command('replay')
    .description('repeat a run exactly, from its replay token')
    .argument('<token>', 'test and seed, from a failure’s replay line (3B/backup@17); or a file from labs shrink');
  return addRunOptions(command).action(async (token: string, options: TestOptions) => {
    const { replay } = await import('../run-tests/run-tests.ts');
    process.exitCode = await replay(token, options);
  });
}
