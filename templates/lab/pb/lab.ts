// A key/value store with a primary, a backup and a view service. instructions.md says what these tests demand.
import assert from 'node:assert/strict';
import { defineLab, type LabCluster, type NodeEnv, type RpcHandlers } from 'labs/lab';

// ---- What students write. Their code gets these types with `import type { … } from 'labs/pb'`. ----

/** A server's name begins with its `env.me`, and differs after each restart: `2-f81d4fae`. */
export interface View {
  number: number;
  primary: string | null;
  backup: string | null;
}

export interface ViewService {
  rpc: RpcHandlers;
  /** Notes that a server is alive, and which view it acknowledges. Returns the current view. */
  ping(server: string, acknowledged: number): View;
  /** Returns the current view, and changes nothing. */
  state(): View;
}

export interface Server {
  rpc: RpcHandlers;
}

export interface Clerk {
  /** A key that was never written has the value ''. */
  get(key: string): Promise<string>;
  put(key: string, value: string): Promise<void>;
  append(key: string, value: string): Promise<void>;
}

interface Nodes {
  viewService: ViewService;
  server: Server;
}

export type Env = NodeEnv<keyof Nodes>;

// ---- The lab ----

const PING_MS = 100;
/** After this time without faults, the store must be ready for the next crash. */
export const RECOVERY_MS = 3000;
const KEYS = ['x', 'y'];

export const lab = defineLab<Nodes, Clerk, string>({
  name: 'pb',
  title: 'Primary/backup key/value store',
  nodes: {
    viewService: { make: 'makeViewService', count: 1, methods: ['ping', 'state'] },
    server: { make: 'makeServer', count: 3 },
  },
  clerk: { make: 'makeClerk', methods: ['get', 'put', 'append'] },
  model: {
    isPerKey: true,
    initial: '',
    steps: {
      get: (value) => ({ state: value, result: value }),
      put: (_old, _key, value) => ({ state: value }),
      append: (old, _key, value) => ({ state: old + value }),
    },
    draw(random, fresh) {
      const key = random.pick(KEYS);
      const method = random.pick(['get', 'get', 'put', 'append', 'append', 'append'] as const);
      return method === 'get' ? [method, key] : [method, key, fresh];
    },
    reads: KEYS.map((key) => ['get', key]),
  },
  rules: {
    'two-servers': {
      sentence: 'the primary of a view is not its backup',
      hint: 'the primary is alive, too, so leave it out when you look for an idle server',
      invariant({ viewService: [view] }) {
        if (view?.primary)
          assert.notEqual(view.backup, view.primary, `view ${view.number} has one server in both roles`);
      },
    },
    'view-changes': {
      sentence: 'the view changes when a role can be filled or its server is dead, and at no other time',
    },
    'safe-promotion': {
      sentence: 'only the backup of an acknowledged view becomes the next primary',
      hint: 'any other server may lack some of the data',
    },
    recovery: { sentence: 'after a fault, the store recovers in time, and has all of its data' },
  },
  parts: {
    views: { title: 'The view service' },
    store: { title: 'The store', faults: { crash: ['server'], recoveryMs: RECOVERY_MS } },
  },
});

type Cluster = LabCluster<Nodes, Clerk>;

// ---- The view service. These tests run no servers, and send the pings themselves. ----

const CHANGES = { counts: { server: 0 }, rule: 'view-changes' };
const PROMOTION = { counts: { server: 0 }, rule: 'safe-promotion', points: 2 };

/**
 * Pings for a second in the name of some servers, and then checks the view.
 *
 * @param behind a server that acknowledges no view.
 */
async function expectView(
  cluster: Cluster,
  alive: string[],
  [primary, backup]: [string, string | null],
  behind?: string,
): Promise<View> {
  const service = cluster.nodes.viewService[0];
  const before = await service.state();
  let view = before;
  for (let ms = 0; ms < 1000; ms += PING_MS) {
    for (const server of alive) view = await service.ping(server, server === behind ? 0 : view.number);
    await cluster.sleep(PING_MS);
  }
  const roles = `primary ${view.primary} and backup ${view.backup}`;
  assert.ok(
    view.primary === primary && view.backup === backup,
    `after pings from ${alive.join(', ')}, the view has ${roles}, but should have ${primary} and ${backup}`,
  );
  const isSame = before.primary === primary && before.backup === backup;
  assert.ok(
    isSame ? view.number === before.number : view.number > before.number,
    `the view's number went from ${before.number} to ${view.number}, and its servers ${isSame ? 'are the same' : 'have changed'}`,
  );
  return view;
}

/** Makes a the primary and b the backup, and leaves c idle. */
async function startThree(cluster: Cluster): Promise<void> {
  await expectView(cluster, ['a'], ['a', null]);
  await expectView(cluster, ['a', 'b'], ['a', 'b']);
  await expectView(cluster, ['a', 'b', 'c'], ['a', 'b']);
}

lab.test('views/first-views', { ...CHANGES, title: 'the first two servers get the roles' }, async (cluster) => {
  assert.deepEqual(await cluster.nodes.viewService[0].state(), { number: 0, primary: null, backup: null });
  await startThree(cluster);
});

lab.test('views/backup-dies', { ...CHANGES, title: 'a dead backup is replaced or dropped' }, async (cluster) => {
  await startThree(cluster);
  await expectView(cluster, ['a', 'c'], ['a', 'c'], 'a');
  await expectView(cluster, ['a'], ['a', null], 'a');
});

lab.test('views/primary-dies', { ...CHANGES, title: 'the backup takes over from a dead primary' }, async (cluster) => {
  await startThree(cluster);
  await cluster.sleep(3 * PING_MS);
  await expectView(cluster, ['c', 'b', 'a'], ['a', 'b']);
  await expectView(cluster, ['c', 'b'], ['b', 'c']);
  await expectView(cluster, ['a', 'b', 'c'], ['b', 'c']);
});

lab.test('views/unacknowledged', { ...PROMOTION, title: 'a backup waits for the acknowledgement' }, async (cluster) => {
  await expectView(cluster, ['a'], ['a', null]);
  await expectView(cluster, ['a', 'b'], ['a', 'b'], 'a');
  const { number } = await expectView(cluster, ['b'], ['a', 'b']);
  await cluster.nodes.viewService[0].ping('a', number);
  // An older ping arrives late.
  await cluster.nodes.viewService[0].ping('a', 0);
  await expectView(cluster, ['b'], ['b', null]);
});

lab.test('views/both-die', { ...PROMOTION, title: 'an idle server never becomes the primary' }, async (cluster) => {
  await startThree(cluster);
  await expectView(cluster, ['c'], ['a', 'b']);
  await expectView(cluster, ['b', 'c'], ['b', 'c']);
});

// ---- The store. In every test, the model also checks all results of the clerks. ----

export const FAULT = { rule: 'recovery', points: 2 };

/** Waits until the store must be ready for a crash, and returns the servers by their roles. */
export async function settle(cluster: Cluster) {
  await cluster.sleep(RECOVERY_MS);
  const view = await cluster.nodes.viewService[0].state();
  const servers = cluster.nodes.server;
  const [primary, backup] = [view.primary, view.backup].map((name) => servers[Number.parseInt(name ?? '', 10)]);
  assert.ok(
    primary?.isRunning && backup?.isRunning,
    `after ${RECOVERY_MS} ms without faults, the view ${JSON.stringify(view)} does not name two running servers`,
  );
  return { primary, backup, idle: servers.filter((server) => server !== primary && server !== backup)[0] };
}

lab.test('store/basic', { title: 'a clerk that knows the primary needs no view service' }, async (cluster) => {
  await settle(cluster);
  const clerk = cluster.clerk();
  assert.equal(await clerk.get('x'), '');
  cluster.partition(cluster.nodes.viewService);
  for (const key of ['x', '', '__proto__']) {
    assert.ok(await cluster.completes(clerk.put(key, 'a'), RECOVERY_MS), 'a put waits for the view service');
    await clerk.append(key, 'b');
    await clerk.append(key, 'b');
    assert.equal(await clerk.get(key), 'abb');
  }
});

lab.test('store/failover', { ...FAULT, title: 'the last server has all the data' }, async (cluster) => {
  const clerk = cluster.clerk();
  for (const value of ['a', 'b']) {
    const { primary } = await settle(cluster);
    await clerk.append('x', value);
    cluster.crash(primary);
  }
  assert.equal(await clerk.get('x'), 'ab');
});

lab.test('store/quick-restart', { ...FAULT, title: 'a restarted server has no role' }, async (cluster) => {
  const clerk = cluster.clerk();
  for (const role of ['primary', 'backup', 'primary'] as const) {
    const servers = await settle(cluster);
    await clerk.append('x', role[0]);
    cluster.restart(servers[role]);
  }
  assert.equal(await clerk.get('x'), 'pbp');
});

lab.test('store/lost-replies', { ...FAULT, title: 'a retry takes effect once, on any primary' }, async (cluster) => {
  const { primary, backup } = await settle(cluster);
  const clerk = cluster.clerk();
  await clerk.put('x', 'a');
  const replies = cluster.drop({ kind: 'reply', from: cluster.nodes.server, to: clerk });
  const append = clerk.append('x', 'b');
  await cluster.sleep(1000);
  // The third server hears of the append only through a state transfer.
  cluster.drop({ kind: 'request', from: clerk, to: backup });
  cluster.crash(primary);
  cluster.crash((await settle(cluster)).primary);
  replies.stop();
  await append;
  assert.equal(await clerk.get('x'), 'ab');
});

lab.test('store/one-order', { ...FAULT, title: 'both servers apply writes in the same order' }, async (cluster) => {
  const { primary, backup } = await settle(cluster);
  const [one, other] = [cluster.clerk(), cluster.clerk()];
  await Promise.all([one.get('x'), other.get('x')]);
  const reply = cluster.hold({ kind: 'reply', from: backup, to: primary, count: 1 });
  const first = one.append('x', 'first');
  await cluster.sleep(PING_MS);
  const second = other.append('x', 'second');
  await cluster.sleep(PING_MS);
  reply.release();
  await Promise.all([first, second]);
  const value = await one.get('x');
  cluster.crash((await settle(cluster)).primary);
  assert.equal(await one.get('x'), value);
});

lab.test('store/old-primary', { ...FAULT, title: 'a replaced primary answers no get' }, async (cluster) => {
  const { primary } = await settle(cluster);
  const reader = cluster.clerk();
  await reader.put('x', 'old');
  cluster.partition([primary, reader]);
  await cluster.clerk().put('x', 'new');
  const read = reader.get('x');
  await cluster.sleep(2000);
  cluster.heal();
  assert.equal(await read, 'new');
});

lab.test('store/slow-transfer', { ...FAULT, title: 'a backup without the data never takes over' }, async (cluster) => {
  const { primary, backup, idle } = await settle(cluster);
  const clerk = cluster.clerk();
  await clerk.put('x', 'a');
  cluster.drop({ from: primary, to: idle });
  cluster.crash(backup);
  await cluster.sleep(2000);
  cluster.partition([primary]);
  await cluster.sleep(2000);
  cluster.heal();
  assert.equal(await clerk.get('x'), 'a');
});
