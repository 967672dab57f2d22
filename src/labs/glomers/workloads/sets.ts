import { known } from '../../../base/assert.ts';
import { asValue } from '../../../checker/files/jepsen-values.ts';
import { eventualSet } from '../../../checker/files/workloads/eventual-set.ts';
import { goingOn } from '../../../testkit/lab-test/checks.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import {
  type Figures,
  formatFigures,
  formatTime,
  formatValue,
} from '../../../testkit/lab-test/observations/maelstrom-words.ts';
import { type Client, type Exchange, expectAnswers, inOrder, seen, shown, shownClash, succeeded } from '../client.ts';
import { nothingInvented, reachesAll } from '../contract.ts';
import { expectNoFlood, expectTargets, type Measured, meets, TARGETS } from '../targets.ts';
import { neighboursIn } from '../topologies.ts';
import { RECOVERY_MS, RECOVERY_STEPS_MS, type Scene, type Workload, type WorkloadRun } from '../workload.ts';
import { findAnomaly } from './find-anomaly.ts';
import { lostValue } from './lost-value.ts';

/** The names that a workload has for the request that adds, for its value, and for the list in a read. */
interface Names {
  add: string;
  value: 'message' | 'element';
  list: string;
}

export const broadcast: Workload = {
  property: reachesAll,
  forms: { topology: {}, broadcast: {}, read: { messages: 'list' } },
  begin(scene) {
    const greeting = { type: 'topology', topology: neighboursIn(scene.settings.topology, scene.settings.nodes) };
    return Object.assign(new GrowingSet(scene, { add: 'broadcast', value: 'message', list: 'messages' }), { greeting });
  },
};

export const gSet: Workload = {
  property: reachesAll,
  forms: { add: {}, read: { value: 'list' } },
  begin: (scene) => new GrowingSet(scene, { add: 'add', value: 'element', list: 'value' }),
};

const TURNS = Array.from({ length: 20 }, (_, turn) => turn % 2 === 0);

/** The way of one value through the reads of a run. */
interface Spread {
  value: unknown;
  add: Exchange;
  /** Time from which on a client knows that the value is in the set. */
  knownAt: number;
  lastMiss?: Exchange;
}

/** Clients add the numbers from 0 on, and read. In the end every node must have every number that a client knows of. */
class GrowingSet implements WorkloadRun {
  readonly #scene: Scene;
  readonly #names: Names;
  readonly #targets: Figures | undefined;
  #added = 0;
  /** The next operations, true for an addition. Exactly half of them add, so that a short run has steady figures. */
  #turns: boolean[] = [];
  #figures: Measured | undefined;

  constructor(scene: Scene, names: Names) {
    this.#scene = scene;
    this.#names = names;
    // The targets are for a delay of 100 ms. `labs fuzz` and the questions of `labs ui` may make it longer.
    const { strategy, slowness = 1 } = scene.world.variation;
    this.#targets = strategy === undefined && slowness === 1 ? scene.settings.targets : undefined;
  }

  operate(client: Client): Promise<unknown> {
    const { add, value } = this.#names;
    if (this.#targets !== undefined) expectNoFlood(this.#scene, this.#targets);
    if (this.#turns.length === 0) this.#turns = this.#scene.random.shuffle(TURNS);
    return client.request(this.#turns.pop() ? { type: add, [value]: this.#added++ } : { type: 'read' });
  }

  judge(): void {
    this.#findLost([]);
  }

  /** A value that one of the final reads lacks. @throws PropertyViolated for a value that no client has sent. */
  #findLost(finals: readonly Exchange[]): unknown {
    const valueIn = (exchange: Exchange) => exchange.request[this.#names.value] ?? this.#valuesIn(exchange);
    const found = findAnomaly(eventualSet, { history: this.#scene.history, finals, valueIn, mayRefusedCount: true });
    if (found?.anomaly !== 'phantom') return found?.element;
    const read = known(found.witness[0], 'read of an invented value');
    throw new PropertyViolated(nothingInvented, {
      kind: 'invented-value',
      read: seen(read),
      value: formatValue(this.#valuesIn(read).find((value) => asValue(value) === found.element)),
      added: this.#added,
      evidence: shownClash([read]),
    });
  }

  async finish(clients: readonly Client[]): Promise<void> {
    const { world, router, settings, operations } = this.#scene;
    // Maelstrom counts the messages of 10 s of silence after 20 s of requests. Shorter tests keep that proportion.
    const silenceMs = Math.min(RECOVERY_MS, settings.timeLimitMs / 2);
    await (settings.targets === undefined ? world.sleep(silenceMs) : this.#keepReading(clients, silenceMs));
    const cost = { messages: router.serverMessages, operations, event: world.event };
    const spreads = (await this.#expectEverywhere(clients)).sort((a, b) => latencyMsOf(a) - latencyMsOf(b));
    const [median, slowest] = [spreads[spreads.length >> 1], spreads.at(-1)];
    if (median === undefined || slowest === undefined) return;
    this.#figures = {
      cost,
      messagesPerOp: cost.messages / operations,
      medianMs: latencyMsOf(median),
      maximumMs: latencyMsOf(slowest),
      latenciesMs: spreads.map(latencyMsOf),
    };
    if (this.#targets === undefined) return;
    const { add, value, lastMiss = add } = slowest;
    const late = shown('mistake', lastMiss, {
      kind: 'lacks-for-long',
      value: String(value),
      after: formatTime(this.#figures.maximumMs),
    });
    const [figures, targets] = [this.#figures, this.#targets];
    goingOn(world, () => expectTargets(figures, targets, inOrder([shown('before', add), late])));
  }

  figures(): string | undefined {
    const figures = this.#figures;
    if (figures === undefined) return undefined;
    const { nodes, rate, latencyMs, hasPartitions, targets } = this.#scene.settings;
    if (this.#targets && !meets(figures, this.#targets)) return `${formatFigures(figures)}: at the limit`;
    // fly.io has one command for both challenges, so its verdict cannot depend on the targets of either.
    const isOfBoth =
      nodes.length === 25 && rate === 100 && latencyMs === 100 && !hasPartitions && targets === undefined;
    const verdicts = Object.entries(TARGETS).map(([id, each]) => `${meets(figures, each) ? 'meets' : 'misses'} ${id}`);
    return `${formatFigures(figures)}${isOfBoth ? `: ${verdicts.join(', ')}` : ''}`;
  }

  /** Reads as often as before. Without reads, the last values of a short test would seem to arrive at once. */
  async #keepReading(clients: readonly Client[], ms: number): Promise<void> {
    const { world, random, settings } = this.#scene;
    for (const endMs = world.nowMs + ms; world.nowMs < endMs;) {
      if (this.#targets !== undefined) expectNoFlood(this.#scene, this.#targets);
      await Promise.all([random.pick(clients).request({ type: 'read' }), world.sleep(2_000 / settings.rate)]);
    }
  }

  async #expectEverywhere(clients: readonly Client[]): Promise<Spread[]> {
    const { world, router } = this.#scene;
    for (let step = 0; ; step++) {
      const reads = await Promise.all(clients.map((client) => client.request({ type: 'read' })));
      const isLost = this.#findLost(reads) !== undefined;
      const pauseMs = RECOVERY_STEPS_MS[step];
      if (pauseMs !== undefined && (isLost || reads.some(({ status }) => status !== 'ok'))) {
        await world.sleep(pauseMs);
        continue;
      }
      expectAnswers(reads);
      const spreads = this.#spreads();
      if (!isLost) return spreads;
      const lost = spreads.filter(({ lastMiss }) => lastMiss !== undefined && reads.includes(lastMiss));
      const { value, add } = known(lost[0], 'way of a lost value');
      throw lostValue(router, {
        lost: { field: this.#names.value, value: Number(value) },
        add,
        misses: reads.filter((read) => !this.#valuesIn(read).includes(value)),
        others: lost.length - 1,
      });
    }
  }

  /** The values that were confirmed or read. */
  #spreads(): Spread[] {
    const { history } = this.#scene;
    const adds = history.filter(({ request }) => request.type === this.#names.add);
    const spreads = adds.map((add): Spread => {
      const knownAt = add.status === 'ok' ? add.returnAt : Number.POSITIVE_INFINITY;
      return { value: add.request[this.#names.value], add, knownAt };
    });
    for (const read of succeeded(history, 'read')) {
      const values = new Set(this.#valuesIn(read));
      for (const spread of spreads) {
        if (spread.add.callAt > read.returnAt) break;
        if (values.has(spread.value)) spread.knownAt = Math.min(spread.knownAt, read.returnAt);
        else spread.lastMiss = read;
      }
    }
    return spreads.filter(({ knownAt }) => Number.isFinite(knownAt));
  }

  #valuesIn({ reply }: Exchange): readonly unknown[] {
    return (reply[this.#names.list] ?? []) as unknown[];
  }
}

/** Jepsen's stable latency: the time from when a value is known until the last read that lacks it. */
function latencyMsOf({ knownAt, lastMiss }: Spread): number {
  return Math.max(0, (lastMiss?.callAt ?? 0) - knownAt);
}
