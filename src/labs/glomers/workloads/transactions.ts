import type { Access, Operation, Value } from '../../../checker/history.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { isNothing } from '../../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { type Client, type Exchange, expectAnswers, seen, shownClash, succeeded } from '../client.ts';
import { isolated } from '../contract.ts';
import { RECOVERY_STEPS_MS, type Scene, type Workload } from '../workload.ts';
import { expectLegal, timesOf } from './expect-legal.ts';
import { KeyPool } from './key-pool.ts';
import { lostValue } from './lost-value.ts';

type Write = 'w' | 'append';
type Step = readonly [kind: 'r' | Write, key: number, value: Value | Value[]];

export const txnRwRegister: Workload = transactions('w');
export const txnListAppend: Workload = transactions('append');

function transactions(write: Write): Workload {
  return {
    property: isolated,
    forms: { txn: { txn: write === 'w' ? 'register steps' : 'list steps' } },
    begin(scene) {
      const { history, random, settings } = scene;
      const pool = new KeyPool(scene);
      const drawStep = (): Step => (random.chance(0.5) ? ['r', pool.draw(), null] : [write, ...pool.drawWrite()]);
      return {
        operate: (client) =>
          client.request({ type: 'txn', txn: Array.from({ length: random.int(1, settings.maxTxnLength) }, drawStep) }),
        judge() {
          for (const exchange of succeeded(history, 'txn')) expectOwnWrites(exchange);
          const operations = history.map((exchange) => operationOf(exchange, write));
          for (const level of settings.levels)
            expectLegal(level.check(operations), history, isolated, { level: level.id });
        },
        async finish(clients) {
          if (!settings.isReplicated) return;
          // After a partition, another write might repair a loss.
          if (!settings.hasPartitions) await writeOwnKeys(clients, write, pool);
          await expectReplicated(scene, clients);
        },
      };
    },
  };
}

function stepsOf({ status, request, reply }: Exchange): readonly Step[] {
  return (status === 'ok' ? reply : request).txn as Step[];
}

function operationOf(exchange: Exchange, write: Write): Operation {
  const { client, status } = exchange;
  const accesses = stepsOf(exchange).map(([kind, number, value]): Access => {
    const key = `k${number}`;
    if (kind !== 'r') return { op: kind === 'w' ? 'write' : 'append', key, value: value as Value };
    if (status !== 'ok') return { op: 'read', key };
    return { op: 'read', key, value: isNothing(value) ? (write === 'w' ? null : []) : value };
  });
  return { client, accesses, ...timesOf(exchange), aborted: status === 'refused' };
}

/** The weakest levels let another transaction replace a write at once, but nothing can make a key empty again. */
function expectOwnWrites(exchange: Exchange): void {
  const written = new Map<number, Step[2]>();
  for (const [kind, key, value] of stepsOf(exchange)) {
    if (kind !== 'r') written.set(key, value);
    if (kind !== 'r' || !written.has(key) || !isNothing(value)) continue;
    throw new PropertyViolated(isolated, {
      kind: 'unseen-write',
      exchange: seen(exchange),
      key,
      written: String(written.get(key)),
      evidence: shownClash([exchange]),
    });
  }
}

/** Gives each node a key that only it writes. By chance, all nodes may have written all other keys themselves. */
async function writeOwnKeys(clients: readonly Client[], write: Write, pool: KeyPool): Promise<void> {
  const unused = Math.max(0, ...pool.written.keys()) + 1;
  for (const [at, client] of clients.entries()) await client.request({ type: 'txn', txn: [[write, unused + at, 1]] });
}

/** Every node must end with some value for each written key. The challenges do not say which write wins. */
async function expectReplicated({ world, router, history }: Scene, clients: readonly Client[]): Promise<void> {
  const writes = succeeded(history, 'txn').flatMap((add) =>
    stepsOf(add).flatMap(([kind, key, value]) => (kind === 'r' ? [] : [{ key, value, add }])),
  );
  const lastWrites = [...new Map(writes.map((each) => [each.key, each])).values()];
  const txn = lastWrites.map(({ key }): Step => ['r', key, null]);
  for (const [step, pauseMs] of RECOVERY_STEPS_MS.entries()) {
    await world.sleep(pauseMs);
    const reads = await Promise.all(clients.map((client) => client.request({ type: 'txn', txn })));
    expectAnswers(reads);
    const [lost, ...others] = lastWrites
      .map((each, at) => ({ ...each, misses: reads.filter((read) => isNothing(stepsOf(read)[at]?.[2] ?? null)) }))
      .filter(({ misses }) => misses.length > 0);
    if (lost === undefined) return;
    if (step < RECOVERY_STEPS_MS.length - 1) continue;
    const { key, value, add, misses } = lost;
    throw lostValue(router, { lost: { key, value: Number(value) }, add, misses, others: others.length });
  }
}
