import { known } from '../../base/assert.ts';
import { log } from '../../base/portable-math.ts';
import type { RandomStream } from '../../base/random.ts';
import type { World } from '../../harness/world.ts';
import type { Request } from '../../sdk/baseline.ts';
import { latenciesOf, type Measured } from './measurements.ts';
import type { RunPlan } from './run-plan.ts';
import type { Turn, Workload } from './workload.ts';

type Perform = (measured: Measured) => Promise<void>;

/** Makes the requests of a run until it is stopped. A client has one request at a time. */
export class Load {
  readonly #world: World;
  readonly #plan: RunPlan;
  readonly #perform: Perform;
  readonly #clients: readonly Client[];
  readonly #made: Measured[] = [];
  #isStopped = false;
  #ended = 0;
  #onEnded = (): void => {};

  /** @param perform makes one request, and resolves when the request has been answered or never will be. */
  constructor(world: World, plan: RunPlan, perform: Perform) {
    this.#world = world;
    this.#plan = plan;
    this.#perform = perform;
    this.#clients = Array.from(
      { length: plan.clients },
      (_, number) => new Client(number, plan.workload, world.stream(`workload ${number}`)),
    );
  }

  /**
   * Stops making requests, and returns all requests so far, including those that no client has started. Requests
   * without an answer yet stay open.
   */
  stop(): Measured[] {
    this.#isStopped = true;
    return this.#made.map((measured) => ({ ...measured }));
  }

  /** The request that a client would make next. */
  next(client: number): Request {
    return known(this.#clients[client], 'client').next();
  }

  /** Makes all requests; resolves after the last answer. */
  async run(): Promise<void> {
    const { ratePerS, durationMs } = this.#plan;
    const endMs = this.#world.nowMs + durationMs;
    if (ratePerS === undefined) await Promise.all(this.#clients.map((client) => this.#closedLoop(client, endMs)));
    else await this.#openLoop(endMs, ratePerS);
  }

  /** Resolves after a quarter of the load. A closed loop may use up its requests long before its time. */
  firstQuarter(): Promise<void> {
    const { ratePerS, durationMs, requests } = this.#plan;
    const byTime = this.#world.sleep(durationMs / 4);
    if (ratePerS !== undefined) return byTime;
    const byCount = new Promise<void>((resolve) => {
      this.#onEnded = () => {
        if (this.#ended >= Math.floor(requests / 4)) resolve();
      };
      this.#onEnded();
    });
    return Promise.race([byTime, byCount]);
  }

  /**
   * Lets every idle client make a request, and resolves while most of these requests are in progress: what happens next
   * interrupts them, however quick the system is.
   */
  async burst(): Promise<void> {
    for (const client of this.#clients) if (!client.isBusy) this.#begin(client);
    const usualMs = latenciesOf(this.#made)?.p50 ?? 0;
    await this.#world.sleep(this.#world.stream('volley').float() * usualMs);
  }

  async #closedLoop(client: Client, endMs: number): Promise<void> {
    const mayGoOn = () => !this.#isStopped && this.#world.nowMs < endMs && this.#made.length < this.#plan.requests;
    while (mayGoOn()) await this.#begin(client);
  }

  /**
   * Requests arrive whether or not others have been answered. An idle client takes them, and if there is none, they wait
   * for a client.
   */
  async #openLoop(endMs: number, ratePerS: number): Promise<void> {
    const random = this.#world.stream('arrivals');
    for (;;) {
      const pauseMs = pauseBefore(random, ratePerS);
      // A request after the end would never be made.
      if (this.#world.nowMs + pauseMs >= endMs) break;
      await this.#world.sleep(pauseMs);
      if (this.#isStopped) break;
      const idle = this.#clients.filter(({ isBusy }) => !isBusy);
      void this.#begin(random.pick(idle.length > 0 ? idle : this.#clients));
    }
    for (const client of this.#clients) while (client.isBusy) await client.turn;
  }

  /** Gives a client its next request, which begins when the client has done the one before. */
  #begin(client: Client): Promise<void> {
    const measured = { client: client.number, request: client.next(), dueAtMs: this.#world.nowMs };
    this.#made.push(measured);
    client.waiting++;
    client.turn = client.turn.then(async () => {
      if (!this.#isStopped) await this.#perform(measured);
      if (client.followUps.length > 0 && this.#plan.ratePerS !== undefined && !this.#isStopped)
        void this.#begin(client);
      client.waiting--;
      this.#ended++;
      this.#onEnded();
    });
    return client.turn;
  }
}

class Client {
  readonly number: number;
  /** Resolves when the client has nothing left to do. */
  turn = Promise.resolve();
  /** Number of requests that are not done. */
  waiting = 0;
  readonly followUps: Turn['followUps'] = [];
  readonly #workload: Workload;
  readonly #random: RandomStream;
  #requests = 0;

  constructor(number: number, workload: Workload, random: RandomStream) {
    this.number = number;
    this.#workload = workload;
    this.#random = random;
  }

  get isBusy(): boolean {
    return this.waiting > 0;
  }

  next(): Request {
    const { number: client, followUps } = this;
    const id = `c${client}-${this.#requests++}`;
    const planned = followUps.shift();
    return {
      id,
      steps: planned ? [planned(id)] : this.#workload.next({ id, client, random: this.#random, followUps }),
    };
  }
}

/** Time in ms until the next arrival, when arrivals are independent of each other (a Poisson process). */
function pauseBefore(random: RandomStream, ratePerS: number): number {
  return (-log(1 - random.float()) / ratePerS) * 1_000;
}
