import { LabsError } from '../../../base/errors.ts';
import type { Plan } from '../../../round/plan/plan.ts';
import { type RoundTools, TestRound } from '../../../round/test-round.ts';
import { isolationIn } from '../../../runner/execution/isolation.ts';
import type { ProcessIsolation } from '../../../runner/execution/messages.ts';

/**
 * Opens a round of `labs test`, and makes its first builds.
 *
 * @param beforeBuild is awaited first.
 * @throws LabsError when no lab builds.
 */
export async function prepareRound(
  plan: Plan,
  tools: Pick<RoundTools, 'reuse' | 'signal'>,
  beforeBuild?: (round: TestRound) => Promise<void>,
): Promise<TestRound> {
  const round = openRound(plan, { ...tools, isolation: await isolationOf(plan) });
  await beforeBuild?.(round);
  await round.prepare();
  return round;
}

/** A round that prints the logs of its runs. */
export function openRound(plan: Plan, tools: Pick<RoundTools, 'isolation' | 'reuse' | 'signal'>): TestRound {
  const { settings, workspace } = plan;
  return new TestRound(plan, {
    ...tools,
    async printLog(result, log, explainer) {
      const { printRunLog } = await import('../log/print-run-log.ts');
      // The log must not end up in a report for programs.
      const stream = settings.style === undefined ? process.stderr : process.stdout;
      await printRunLog(result, { ...log, stream, hasMarks: workspace.config.hints !== 'off' }, explainer);
    },
  });
}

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
  const { askForSandbox } = await import('../../../round/plan/ask-for-sandbox.ts');
  const found = askForSandbox();
  const sandbox = settings.allowsWeakerSandbox
    ? await (await import('../../../round/plan/with-run-users.ts')).withRunUsers(found, config, settings.reports)
    : found;
  return isolationIn(sandbox, { limits: config.limits, isStrict: strictIsolation });
}
