import { LabsError } from '../../base/errors.ts';
import type { LoadedConfig } from '../../config/load-config.ts';
import { isolationIn } from '../../execution/isolation.ts';
import type { ProcessIsolation } from '../../execution/messages.ts';
import type { TestOptions } from '../../plan/options.ts';

/** The isolation of the nodes; undefined when nodes run in the process of the simulation. */
export async function isolationOf(options: TestOptions, config: LoadedConfig): Promise<ProcessIsolation | undefined> {
  const { host, strictIsolation = false, inspect } = options;
  if (host !== 'process' && !strictIsolation) return undefined;
  if (host === 'vm') {
    throw new LabsError(
      'bad-option',
      '--strict-isolation runs every server in a process of its own, but --host vm runs all in one',
      {
        hint: 'leave out either --strict-isolation or --host vm',
      },
    );
  }
  if (inspect !== undefined) {
    throw new LabsError('bad-option', '--inspect cannot debug servers in a sandbox', { hint: 'use --host vm' });
  }
  const { askForSandbox } = await import('../../plan/ask-for-sandbox.ts');
  const found = askForSandbox();
  const sandbox = options.allowWeakerSandbox
    ? await (await import('../with-run-users.ts')).withRunUsers(found, config, options)
    : found;
  return isolationIn(sandbox, { limits: config.limits, isStrict: strictIsolation });
}
