import type { PlannedRun } from '../../execution/plan.ts';
import { TestRunner } from '../../execution/test-runner.ts';
import type { Replay } from '../../prints/replay.ts';
import { type CodeOptions, loadOptionsFor, type Workspace } from '../code-options.ts';
import { terminalSpinner } from '../spinner.ts';

/** The way to make the run of `labs explain` again, with probes. */
export function replayOf(
  { plannedRun, ...first }: Omit<Replay, 'play'> & { plannedRun: PlannedRun },
  options: CodeOptions,
  { submission: code, config }: Workspace,
): Replay {
  const { limits } = config;
  const play: Replay['play'] = async (probed) => {
    const form = loadOptionsFor([plannedRun], { ...options, looks: true, probed }, config);
    const submission = (await code.load([plannedRun.test.entry], form)).withOwnVariables();
    // Code that never returns would end its worker, and the record with it.
    const isApart = first.run.status === 'livelock' && !plannedRun.test.original;
    const { isolation } = isApart
      ? (await import('../../execution/isolation.ts')).findIsolation({ limits, isStrict: false })
      : {};
    const runner = new TestRunner({ submission, limits, consoleFd: undefined, isolation });
    return runner.run(plannedRun, 'steps').finally(() => runner.close());
  };
  return {
    ...first,
    async play(probed) {
      const spinner = (await terminalSpinner())?.start('replaying the run to read its values');
      return play(probed).finally(() => spinner?.stop());
    },
  };
}
