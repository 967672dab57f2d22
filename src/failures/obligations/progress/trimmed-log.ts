import { raftGroups } from '../../record/raft-calls.ts';
import { firstOf, mistake, type Obligation, stepsOf } from '../obligation.ts';
import { raftVariables, snapshotTakenIn, valueAt } from '../raft/raft-variables.ts';
import { changeOf } from '../raft/suspicions.ts';

const SHRINK_CHARS_MIN = 6;

/** The saved state gets smaller after a snapshot, at the latest before the service takes another one. */
export const snapshotTrimsLog: Obligation = ({ run }) =>
  firstOf(raftGroups(run).flat(), (node) => {
    let [size, taken] = [0, [] as { event: number; index: number }[]];
    for (const step of stepsOf(run, node)) {
      const index = snapshotTakenIn(run, step)?.index ?? 0;
      if (index > (taken.at(-1)?.index ?? 0)) taken.push({ event: step.event, index });
      for (const { kept, rest } of step.persists ?? []) {
        // A vote may change the size by a few characters.
        if (kept + rest.length < size - SHRINK_CHARS_MIN) taken = [];
        size = kept + rest.length;
      }
    }
    const [first, second] = taken;
    if (first === undefined || second === undefined) return undefined;
    const { event, index } = first;
    const { log } = raftVariables(run);
    const [before = 0, after = 0] = [event - 1, event].map((at) => valueAt(run, node, at, log)?.parts?.size);
    const does = after < before ? 'trims its log, but its saved state' : 'its saved state';
    const what = `gets a snapshot up to index ${index} from its service, and ${does} does not get smaller`;
    const site = after < before ? changeOf(run, event, log)?.[2] : undefined;
    return [{ ...mistake(run, event, what, 'trim-log'), ...(site === undefined ? { method: 'snapshot' } : { site }) }];
  });
