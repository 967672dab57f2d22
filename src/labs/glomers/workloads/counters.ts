import { eventualCounter } from '../../../checker/files/workloads/eventual-counter.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { type Exchange, expectAnswers, seen, shownClash, succeeded } from '../client.ts';
import { rightSum } from '../contract.ts';
import { RECOVERY_MS, type Scene, type Workload } from '../workload.ts';
import { findAnomaly } from './find-anomaly.ts';

export const gCounter: Workload = counter({ leastDelta: 0, addShare: 1 / 3 });
export const pnCounter: Workload = counter({ leastDelta: -5, addShare: 1 / 2 });

function counter({ leastDelta, addShare }: { leastDelta: number; addShare: number }): Workload {
  return {
    property: rightSum,
    forms: { add: {}, read: { value: 'integer' } },
    begin: (scene) => ({
      operate(client) {
        const delta = scene.random.int(leastDelta, 4);
        return client.request(scene.random.chance(addShare) ? { type: 'add', delta } : { type: 'read' });
      },
      async finish(clients) {
        await scene.world.sleep(RECOVERY_MS);
        const reads = await Promise.all(clients.map((client) => client.request({ type: 'read' })));
        expectAnswers(reads);
        expectSum(scene, reads);
      },
    }),
  };
}

/** The sums that the counter may have: an addition without a reply may count or not. */
function possibleSums(history: readonly Exchange[]): { least: number; most: number } {
  const adds = history.filter(({ request, status }) => request.type === 'add' && status !== 'refused');
  const [least = 0, most = 0] = [Math.min, Math.max].map((pick) =>
    adds.reduce(
      (sum, { request: { delta }, status }) => sum + (status === 'ok' ? Number(delta) : pick(Number(delta), 0)),
      0,
    ),
  );
  return { least, most };
}

function expectSum({ history, router }: Scene, reads: readonly Exchange[]): void {
  const valueIn = ({ request, reply }: Exchange) => request.delta ?? Number(reply.value);
  const isRight = (read: Exchange) => findAnomaly(eventualCounter, { history, finals: [read], valueIn }) === undefined;
  const wrong = reads.find((read) => !isRight(read));
  if (wrong === undefined) return;
  const right = reads.find(isRight);
  throw new PropertyViolated(rightSum, {
    kind: 'wrong-sum',
    reads: reads.map((read) => ({ exchange: seen(read), value: Number(read.reply.value) })),
    ...possibleSums(history),
    afterMs: RECOVERY_MS,
    isAnyRight: right !== undefined,
    hasLosses: router.sent?.some(({ isLost }) => isLost) === true,
    usesSeqKv: router.usedServices.has('seq-kv'),
    evidence: shownClash([...succeeded(history, 'add').slice(-1), ...(right === undefined ? [] : [right]), wrong]),
  });
}
