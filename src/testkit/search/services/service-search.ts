import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { World } from '../../../harness/world.ts';
import { submissionsReturn } from '../../contract/rsm.ts';
import { linearizability } from '../../contract/services.ts';
import { expectPrompt, isPrompt } from '../../key-value/pace.ts';
import type { Reader } from '../../key-value/read-without-minorities.ts';
import type { ServiceGroup, ServiceGroupOptions } from '../../key-value/service-group.ts';
import { expectSizes, expectSmallSnapshots, isTrimmed } from '../../key-value/sizes.ts';
import { evidence } from '../../lab-test/failure.ts';
import type { LabEntry } from '../../lab-test/lab-entry.ts';
import type { LabTest } from '../../lab-test/lab-test.ts';
import { cut } from '../../lab-test/observations/queries.ts';
import { OpenRequests } from '../../lab-test/open-requests.ts';
import { requireMinimum } from '../../lab-test/require-minimum.ts';
import { within } from '../../lab-test/within.ts';
import { lagOf } from '../../servers/lag.ts';
import type { ServerGroup } from '../../servers/server-group.ts';
import { defineSearch, type SearchSize } from '../define-search.ts';
import { Draws } from '../draws.ts';
import { expectLeaderStays } from '../expect-leader-stays.ts';
import { Nemesis } from '../nemesis.ts';
import type { Trigger } from '../triggers.ts';
import { ClientPool } from './client-pool.ts';
import { expectKeptUp, playRounds, type ReplicatedLoad, SERVICE_PREMISES } from './rounds.ts';
import { type StoreWorkload, Texts } from './workloads.ts';

type Group<Clerk extends Reader> = ServiceGroup<Clerk, { op: string; key: string }, unknown>;

/** The differences between the labs with a replicated key/value service. */
export interface ServiceLab<Clerk extends Reader> {
  entry: LabEntry;
  makeGroup(world: World, options: ServiceGroupOptions): Group<Clerk>;
  makeWorkload(newClient: () => Clerk, draws: Draws, texts: Texts): StoreWorkload<Clerk>;
  /** False if a clerk may count on a network that delivers each request at most once. */
  duplicates: boolean;
  /** True if the lab demands that every handler returns, also one whose clerk has given up. */
  answersAll: boolean;
}

const LIMITS_BYTES = [1, 400, 1_000, 1_000, 3_000];
/** The key of the writes that are not drawn. */
const OWN_KEY = 'own';
/** A client whose first operations are slow goes on up to this number, so that one election does not decide. */
const SLOW_OPERATIONS = 300;
/** A server may look at the size of its log only when it applies an entry, or only now and then. */
const TRIMMING = { entries: 10, pauseMs: 500 };

const PATIENCE_MS = 30_000;

/**
 * Checks that the handlers of clients' requests return. A clerk that gives up on a server hides a call of `submit()`
 * that is blocked for ever. The links of the clients must never be disabled: the network then discards replies unseen.
 *
 * @returns the check. Call it when every server has applied an entry of the latest term.
 */
function watchUnanswered(group: ServerGroup): () => Promise<void> {
  const open = new OpenRequests(group.world, ({ from }) => !group.servers.includes(from));
  return async () => {
    const answered = new Promise<void>((resolve) => {
      open.onAnswered = resolve;
    });
    if (open.all.size > 0) await within(group.world, PATIENCE_MS, answered);
    const [first] = open.all;
    if (first === undefined) return;
    const [{ from, to, method, deliveredAtMs }, event] = first;
    group.fail(submissionsReturn, {
      kind: 'request-blocked',
      node: to.spec.name,
      from: from.spec.name,
      method: cut(method),
      arrived: event,
      atMs: deliveredAtMs,
      withinMs: PATIENCE_MS,
      evidence: [
        evidence('mistake', { node: to, event }, { kind: 'does-not-answer', rpc: method, from: from.spec.name }),
      ],
    });
  };
}

/** The clients of a replicated key/value service in one run. */
class ServiceLoad<Clerk extends Reader> implements ReplicatedLoad {
  readonly pool: ClientPool<Clerk>;
  readonly #group: Group<Clerk>;
  readonly #workload: StoreWorkload<Clerk>;
  readonly #expectAllAnswered: (() => Promise<void>) | undefined;
  readonly #askedKeys: string[] = [];
  #commits = 0;

  constructor(group: Group<Clerk>, lab: ServiceLab<Clerk>, draws: Draws) {
    const size = draws.clients(draws.random.chance(0.12) ? [12, 40] : [1, 6]);
    const texts = new Texts(draws, { clients: size, largeShare: 0.08 });
    const { servers, watch } = group;
    this.#group = group;
    this.#workload = lab.makeWorkload(() => group.clerk(), draws, texts);
    this.#expectAllAnswered = lab.answersAll ? watchUnanswered(group) : undefined;
    this.pool = new ClientPool(group, this.#workload, { size, servers, serves: (server) => watch.leads(server) });
  }

  work(trigger: Trigger | undefined): void {
    this.pool.burst(trigger);
  }

  /** The write has a key of its own, so that no other one hides its loss. */
  ask(server: SimNode): void {
    this.pool.ask(server, async (clerk) => {
      const key = `${OWN_KEY} ${this.#askedKeys.length + 1}`;
      this.#askedKeys.push(key);
      await this.#workload.replace(clerk, key, `value of ${key}`);
      return (reader) => reader.get(key);
    });
  }

  overtaking(): (() => Promise<unknown>) | undefined {
    const overtake = this.pool.overtaking();
    return overtake && (() => this.#group.soon(overtake()));
  }

  rest(): void {
    this.pool.rest();
  }

  expectReturned(): Promise<unknown> {
    return this.#group.soon(this.pool.calls.returned());
  }

  async verify(): Promise<void> {
    const keys = [...this.#workload.keys, ...this.#askedKeys, ...(this.#commits > 0 ? [OWN_KEY] : [])];
    for (const key of keys) await this.#group.soon(this.pool.with((clerk) => clerk.get(key)));
    this.#group.expectLinearizable();
  }

  commit(): Promise<unknown> {
    return this.pool.with((clerk) => this.#write(clerk));
  }

  async inspect(): Promise<void> {
    await this.#expectAllAnswered?.();
    for (let entry = 0; entry < TRIMMING.entries && !isTrimmed(this.#group); entry++) {
      await this.commit();
      await this.#group.sleep(TRIMMING.pauseMs);
    }
    expectSizes(this.#group);
  }

  /** Lets the first client write one key again and again, without faults. */
  async workAlone(operations: number): Promise<void> {
    const group = this.#group;
    const { world } = group;
    const { strategy, slowness, hasNoSpeedLimit } = world.variation;
    const isTimed = strategy === undefined && slowness === undefined && hasNoSpeedLimit !== true;
    await this.pool.with(async (clerk) => {
      await expectKeptUp(group, () => this.#write(clerk));
      const startMs = world.nowMs;
      let done = 0;
      const isSlow = () => isTimed && !isPrompt(group, done, startMs);
      await expectLeaderStays(group, async () => {
        for (const least = done + operations; done < least || (isSlow() && done < SLOW_OPERATIONS); done++)
          await this.#write(clerk);
      });
      if (isTimed) expectPrompt(group, done, startMs);
    });
    if (group.maxRaftState > 0) expectSmallSnapshots(group);
  }

  #write(clerk: Clerk): Promise<unknown> {
    return this.#group.soon(this.#workload.replace(clerk, OWN_KEY, String(this.#commits++ % 10)));
  }
}

/** The generic scenario of a part with a replicated key/value service. */
export function serviceSearch<Clerk extends Reader>(
  lab: ServiceLab<Clerk>,
  { takesSnapshots, ...size }: SearchSize & { takesSnapshots: boolean },
): LabTest {
  const prepare: LabTest['prepare'] = (world) => {
    const draws = new Draws(world);
    const { random } = draws;
    const servers = draws.servers();
    const maxRaftState = takesSnapshots ? random.pick(LIMITS_BYTES) : -1;
    const lower = () => Math.min(maxRaftState, random.pick(LIMITS_BYTES));
    const lowerLimits = Array.from({ length: random.chance(0.4) ? servers : 0 }, lower);
    const group = lab.makeGroup(world, { servers, isReliable: true, maxRaftState, lowerLimits });
    const load = new ServiceLoad(group, lab, draws);
    const { duplicates } = lab;
    const clients = () => load.pool.nodes;
    const nemesis = new Nemesis(group, {
      groups: () => [group],
      clients,
      crashes: true,
      duplicates,
      premises: SERVICE_PREMISES,
    });
    const play = async () => {
      if (random.chance(0.2)) await load.workAlone(draws.quantity('operations', [5, 80]));
      await playRounds(group, nemesis, { load, draws });
      requireMinimum([{ what: 'completed operations', least: 5, count: group.history.completed }]);
    };
    return {
      run: () => load.pool.calls.during(play()),
      judge: () => group.expectLinearizable(),
      lag: () => lagOf(group),
      stats: () => group.statsWith(servers, group.history.completed),
    };
  };
  return defineSearch(
    { entry: lab.entry, prepare },
    { ...size, property: linearizability, events: 40_000, premises: SERVICE_PREMISES },
  );
}
