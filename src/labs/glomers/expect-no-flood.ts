import { showNumber } from '../../base/show-number.ts';
import { evidence } from '../../testkit/lab-test/evidence.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { Figures } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import { efficientBroadcast } from './contract.ts';
import type { Scene } from './workload.ts';

/** Passing every value to all neighbours in the grid stays below this, so that such a program learns all its figures. */
const FLOOD_PER_OP = 75;

/** Ends a run that can no longer meet its target. Some programs send so much that the rest would take minutes. */
export function expectNoFlood({ world, router, settings, operations }: Scene, targets: Figures): void {
  const { serverMessages, sent } = router;
  if (serverMessages < (FLOOD_PER_OP * settings.rate * settings.timeLimitMs) / 1_000) return;
  const last = sent?.at(-1);
  throw new PropertyViolated(efficientBroadcast, {
    kind: 'missed-target',
    cost: { messages: serverMessages, operations, event: world.event },
    targets,
    isCostly: true,
    gaveUpMs: world.nowMs,
    evidence:
      last === undefined ? [] : [evidence('consequence', last, `sends one of ${showNumber(serverMessages)} messages`)],
  });
}
