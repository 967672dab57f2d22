import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Step } from '../../sdk/baseline.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Stage } from '../stage.ts';

/** The lecture's bank: x is at A and y at B. T1 and its client `one` have the coordinator `tc`, others have their own. */
type Cast = Record<'a' | 'b' | 'tc' | 'one' | 'two', SimNode>;

/** Opens the accounts x and y with 10 each. */
export async function openAccounts(stage: Stage): Promise<Cast> {
  const [one, two] = [stage.clientAt('rack-1'), stage.clientAt('rack-2')];
  await stage.request(two, { op: 'write', key: 'x', value: '10' }, { op: 'write', key: 'y', value: '10' });
  await stage.sleep(5);
  const [a, b] = stage.system.servers as [SimNode, SimNode];
  const coordinator = (number: number) =>
    stage.system.servers.filter(({ spec }) => spec.name.startsWith(`coordinator ${number}`));
  stage.begin({ T1: one, TC: coordinator(0), A: a, B: b, 'T2’s TC': coordinator(1), T2: two });
  return { a, b, tc: await leaderOf(stage, coordinator(0)), one, two };
}

/** The server of a coordinator that decides for its clients. */
async function leaderOf(stage: Stage, servers: readonly SimNode[]): Promise<SimNode> {
  for (const server of servers) {
    if ((await stage.call<{ isLeader?: boolean }>(server, 'getState'))?.isLeader) return server;
  }
  return known(servers[0], 'server');
}

/** The beginning of every question about the transfer. */
export const BANK = 'x is 10 at server A, and y is 10 at server B. T1 moves 1 from y to x.';

/** T1: moves 1 from y to x. */
export const TRANSFER: readonly Step[] = [
  { op: 'add', key: 'x', amount: 1 },
  { op: 'add', key: 'y', amount: -1 },
];

/** T1 up to its END-X. */
export async function transferWithoutEnd(stage: Stage, client: SimNode): Promise<ManualTransaction> {
  const t1 = new ManualTransaction(stage, client);
  await t1.read('x');
  await t1.write('x', '11');
  await t1.read('y');
  await t1.write('y', '9');
  stage.begin();
  return t1;
}

/** T2: prints x and y, as `11,9`. */
export async function audit(stage: Stage, client: SimNode): Promise<string> {
  const { x, y } = await stage.read(client, 'x', 'y');
  // T2’s own locks are gone when its COMMIT has arrived.
  await stage.sleep(5);
  return `${Number.parseInt(x ?? '0', 10)},${Number.parseInt(y ?? '0', 10)}`;
}

/**
 * Resolves when a participant has voted YES. Its vote is still on the way.
 *
 * @param before the number of earlier transactions that it keeps as prepared.
 */
export async function untilPrepared(stage: Stage, participant: SimNode, before = 0): Promise<void> {
  while (((await stage.call<number>(participant, 'prepared')) ?? 0) <= before) await stage.sleep(0.05);
}

/** Time for everybody to find out what has happened, ms. */
export const SETTLED_MS = 3_000;

/** The output of T2 as an answer. */
export function inWords(printed: string): string {
  const [x, y] = printed.split(',');
  const share = { '11,9': 'all', '10,10': 'nothing' }[printed] ?? 'half';
  return `T2 sees x = ${x} and y = ${y}: ${share} of T1`;
}
