import { type Remark, remark } from '../../../testkit/lab-test/remarks.ts';
import type { Blame } from './blame-hold.ts';

/** @param nodes the names of the run's nodes, if it has any. */
export function describeBlame(blame: Blame, nodes: readonly string[] = []): Remark {
  const { kind, pause } = blame;
  if (kind === 'needless') return remark({ kind: 'fails-without-pauses' });
  if (pause === undefined) return remark({ kind: 'no-decisive-pause' });
  if (kind === 'deadline') return remark({ kind: 'pause-beyond-deadline', pause });
  if (kind === 'sleep') return remark({ kind: 'pause-beyond-sleep', pause });
  if (kind === 'confirmed') return remark({ kind: 'decisive-pause', pause, inRun: blame.inRun });
  return remark({ kind: 'last-needed-pause', pause, node: nodes[pause.hold.node ?? -1] });
}
