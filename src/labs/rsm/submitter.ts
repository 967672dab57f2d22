import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { CounterRequest } from '../../sdk/programs/rsm.ts';
import { ownResult, replicasAgree, submissionsReturn } from '../../testkit/contract/rsm.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { asJson, namedCall } from '../../testkit/lab-test/observations/calls.ts';
import { awaitAnswer } from '../../testkit/servers/await-answer.ts';
import { countsAt, type RsmCluster } from './cluster.ts';

/** No further server is asked after this time. */
const GIVE_UP_MS = 10_000;
const RETRY_MS = 50;
const POLLS = 30;

/** Submits requests and compares counters as the course's tester does (Go: `kvraft1/rsm/test.go`). */
export class Submitter {
  /** The server that has executed the latest request. It is asked first. */
  leader: SimNode;
  readonly #cluster: RsmCluster;

  constructor(cluster: RsmCluster) {
    this.#cluster = cluster;
    this.leader = cluster.servers[0]!;
  }

  /** Asks one server after the other (Go: `onePartition`). @returns the sum, or undefined if all refuse for 10 s. */
  async trySubmit(request: CounterRequest, among = this.#cluster.servers): Promise<number | undefined> {
    const cluster = this.#cluster;
    const { world, servers } = cluster;
    for (const endMs = world.nowMs + GIVE_UP_MS; world.nowMs < endMs; await cluster.sleep(RETRY_MS)) {
      const first = servers.indexOf(this.leader);
      for (const server of [...servers.slice(first), ...servers.slice(0, first)]) {
        if (!server.isAlive || !cluster.isConnected(server) || !among.includes(server)) continue;
        const sum = await this.#submitAt(server, request);
        if (sum === undefined) continue;
        this.leader = server;
        return sum;
      }
    }
    return undefined;
  }

  /** @returns the sum. @throws PropertyViolated if all servers refuse. */
  async increment(among = this.#cluster.servers): Promise<number> {
    return (await this.trySubmit('inc', among)) ?? this.failRefused();
  }

  failRefused(): never {
    return this.#cluster.fail(submissionsReturn, this.#cluster.noSuccess(GIVE_UP_MS));
  }

  /** @throws PropertyViolated unless the next increment returns this sum. */
  async incrementTo(expected: number): Promise<void> {
    const sum = await this.increment();
    if (sum === expected) return;
    this.#cluster.submissions.check();
    this.#cluster.fail(ownResult, {
      kind: 'wrong-result',
      ...namedCall(this.leader, 'submit', ['inc']),
      result: asJson({ err: 'OK', value: sum }),
      allowed: [asJson({ err: 'OK', value: expected })],
    });
  }

  /** Increments so many times, and waits for all replicas after each time. */
  async countTo(last: number): Promise<void> {
    for (let sum = 1; sum <= last; sum++) {
      await this.incrementTo(sum);
      await this.expectCounter(sum);
    }
  }

  /** Waits until so many servers have exactly this count, for about 30 s (Go: `checkCounter`). */
  async expectCounter(count: number, least = this.#cluster.servers.length): Promise<void> {
    const cluster = this.#cluster;
    const { world, servers } = cluster;
    let counts: (string | undefined)[] = [];
    for (let poll = 0, pauseMs = 10; poll < POLLS; poll++, pauseMs *= pauseMs < 1_000 ? 2 : 1) {
      counts = await Promise.all(servers.map((server) => world.call(server, 'count', [])));
      if (counts.filter((each) => each === String(count)).length >= least) return;
      await cluster.sleep(pauseMs);
    }
    cluster.fail(replicasAgree, {
      kind: 'wrong-counters',
      counts: countsAt(servers, counts),
      due: count,
      repeated: 0,
      least,
    });
  }

  async #submitAt(server: SimNode, request: CounterRequest): Promise<number | undefined> {
    const cluster = this.#cluster;
    let sum = 0;
    const call = cluster.submitAt(server, request, (result) => {
      sum = result;
    });
    const late = (withinMs: number) => new PropertyViolated(submissionsReturn, cluster.blocked(withinMs, [server]));
    return (await awaitAnswer(cluster.world, call, late)) ? sum : undefined;
  }
}
