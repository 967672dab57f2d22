import { eventualCounter } from '../../../checker/files/workloads/eventual-counter.ts';
import { rightSum } from '../../../contract/glomers.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { type Exchange, shownClash, succeeded } from '../exchange.ts';
import { expectAnswers } from '../expect-answers.ts';
import { INTEGER } from '../reply-form.ts';
import { RECOVERY_MS, type Scene, type Workload } from '../workload.ts';
import { findAnomaly } from './find-anomaly.ts';

export const gCounter: Workload = counter({ leastDelta: 0, addShare: 1 / 3 });
export const pnCounter: Workload = counter({ leastDelta: -5, addShare: 1 / 2 });

function counter({ leastDelta, addShare }: { leastDelta: number; addShare: number }): Workload {
  return {
    property: rightSum,
    forms: { add: {}, read: { value: INTEGER } },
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
function formatSums(history: readonly Exchange[]): string {
  const adds = history.filter(({ request, status }) => request.type === 'add' && status !== 'refused');
  const [least, most] = [Math.min, Math.max].map((pick) =>
    adds.reduce(
      (sum, { request: { delta }, status }) => sum + (status === 'ok' ? Number(delta) : pick(Number(delta), 0)),
      0,
    ),
  );
  return least === most ? `${least}` : `a sum from ${least} to ${most}`;
}

function expectSum({ history, router }: Scene, reads: readonly Exchange[]): void {
  const valueIn = ({ request, reply }: Exchange) => request.delta ?? Number(reply.value);
  const isRight = (read: Exchange) => findAnomaly(eventualCounter, { history, finals: [read], valueIn }) === undefined;
  const wrong = reads.find((read) => !isRight(read));
  if (wrong === undefined) return;
  const right = reads.find(isRight);
  const behind = router.usedServices.has('seq-kv')
    ? 'a read from seq-kv may be stale, however long you wait: only writing a new value brings a node up to date'
    : 'messages are lost during a partition: resend your counts periodically, and merge them so that a stale count never wins';
  throw new PropertyViolated(rightSum, {
    message: right === undefined ? 'no node reads the sum of the additions' : 'the nodes end with different counters',
    expected: `every node reads ${formatSums(history)}, ${RECOVERY_MS / 1_000} s after the last addition`,
    actual: reads.map(({ node, reply }) => `${node.spec.name} reads ${reply.value}`).join(', '),
    hint: right === undefined && !router.sent?.some(({ isLost }) => isLost) ? undefined : behind,
    evidence: shownClash([...succeeded(history, 'add').slice(-1), ...(right === undefined ? [] : [right]), wrong]),
  });
}
