import { LabsError } from '../../base/errors.ts';
import { isolationIn } from '../../execution/isolation.ts';
import type { ProcessIsolation } from '../../execution/messages.ts';
import type { Plan } from '../../plan/plan.ts';

/** The isolation of the nodes; undefined when nodes run in the process of the simulation. */
export async function isolationOf({ settings, workspace: { config } }: Plan): Promise<ProcessIsolation | undefined> {
  const { host, strictIsolation = false } = settings.code;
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
  if (settings.inspect !== undefined) {
    throw new LabsError('bad-option', '--inspect cannot debug servers in a sandbox', { hint: 'use --host vm' });
  }
  const { askForSandbox } = await import('../../plan/ask-for-sandbox.ts');
  const found = askForSandbox();
  const sandbox = settings.allowsWeakerSandbox
    ? await (await import('../with-run-users.ts')).withRunUsers(found, config, settings.reports)
    : found;
  return isolationIn(sandbox, { limits: config.limits, isStrict: strictIsolation });
}
