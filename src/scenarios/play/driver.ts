import { AssertionError } from 'node:assert';
import { suggest } from '../../base/suggest.ts';
import type { World } from '../../harness/world.ts';
import type { ScenarioLine, UserScenario } from '../../testkit/lab-test/user-scenario.ts';
import { lineOf, loopGuard, SCRIPT_NAME } from '../evaluate.ts';
import { asMistake, Mistake } from '../mistake.ts';
import { Call } from './call.ts';
import { assertionDetails, blockedWait, brokenScenario, failedAssertion, isOfLiveness } from './verdicts.ts';

/** The most calls at one instant. Their events stay below the number at which the servers are said to be spinning. */
const CALLS_MAX = 5_000;

/** Names the fault that may keep correct servers from answering, as a clause; undefined if there is none. */
export type Obstacle = () => string | undefined;

/** Stands between a scenario and the world. It knows the scenario's current line, and whose fault each error is. */
export class Driver {
  readonly world: World;
  readonly #scenario: UserScenario;
  readonly #pending = new Set<Call<unknown>>();
  readonly #calls: Call<unknown>[] = [];
  /** The calls of the scenario's own async functions that are still running, and that nothing can await. */
  readonly #floating = new Set<Error>();
  readonly #countCall: () => void;
  #returns = 0;
  #faults = 0;
  #isOver = false;
  #isInStep = false;
  #endedAt: ScenarioLine | undefined;
  #reject: (error: unknown) => void = () => {};

  constructor(world: World, scenario: UserScenario) {
    this.world = world;
    this.#scenario = scenario;
    this.#countCall = loopGuard(CALLS_MAX, 'calls', () => world.nowMs);
    world.observers.add({ onFault: () => void this.#faults++ });
  }

  /** The line at which the scenario has failed or is waiting. Before and after its function, that is its first line. */
  get line(): ScenarioLine {
    const waiting = [...this.#pending].findLast(({ mayHang }) => !mayHang) ?? [...this.#pending].at(-1);
    return this.#endedAt ?? this.#lineOf(waiting?.site) ?? this.#scenario.at;
  }

  /** Runs the scenario's function. A failure ends the run directly, so the scenario cannot catch it. */
  play(body: () => unknown, limitMs: number): Promise<void> {
    process.on('unhandledRejection', this.#onRejection);
    const alarm = this.world.scheduler.scheduleTask(limitMs, () => {
      const hint = 'look for a loop without an end; to demand that something happens in time, use until()';
      this.#end(new Mistake(`it has not ended after ${limitMs / 1000} s of virtual time`, hint));
    });
    return new Promise((resolve, reject) => {
      this.#reject = reject;
      const finish = (): void => {
        alarm.isCancelled = true;
        this.#requireAwaits();
        this.#endedAt ??= this.#scenario.at;
        this.#isOver = true;
        resolve();
      };
      Promise.resolve()
        .then(body)
        .then(finish, (error: unknown) => this.onThrown(error));
    });
  }

  close(): void {
    this.#isOver = true;
    process.off('unhandledRejection', this.#onRejection);
  }

  /** Makes a verb that takes effect at once. */
  action<Args extends unknown[], Result>(act: (...args: Args) => Result): (...args: Args) => Result {
    return (...args) => {
      try {
        if (this.#isOver) throw new Mistake('it has ended');
        if (this.#isInStep)
          throw new Mistake(
            'a filter may only look at messages',
            'hold the message, wait for it with until(), and act then',
          );
        this.#countCall();
        return act(...args);
      } catch (error) {
        this.#end(error, new Error());
        throw error;
      }
    };
  }

  /** Makes a verb that the scenario has to await. */
  wait<Args extends unknown[], Result>(
    verb: string,
    work: (call: Call<unknown>, ...args: Args) => Promise<Result>,
  ): (...args: Args) => Promise<Result> {
    return this.action((...args: Args) => {
      let settle: (result: Result) => void;
      const call = new Call<Result>((resolve) => {
        settle = resolve;
      });
      call.verb = verb;
      call.returnsBefore = this.#returns;
      this.#calls.push(call);
      this.#pending.add(call);
      const onResult = (result: Result): void => {
        if (this.#isOver) return;
        this.#pending.delete(call);
        this.#returns++;
        settle(result);
      };
      work(call, ...args).then(onResult, (error: unknown) => this.#end(error, call.site));
      return call;
    });
  }

  /**
   * Repeats an attempt that has a time limit. The solution fails only if it has had one whole attempt without a new fault, and
   * without an obstacle. If all that the scenario waits for has an obstacle, nobody is left to remove it.
   */
  async patiently<Result>(call: Call<unknown>, obstacle: Obstacle, attempt: () => Promise<Result>): Promise<Result> {
    call.findObstacle = obstacle;
    for (;;) {
      const faultsBefore = this.#faults;
      const obstacleBefore = obstacle();
      try {
        return await attempt();
      } catch (error) {
        if (!isOfLiveness(error)) throw error;
        call.obstacle = this.#faults === faultsBefore ? obstacle() : undefined;
        if (this.#faults === faultsBefore && (call.obstacle ?? obstacleBefore) === undefined) throw error;
        if (call.obstacle !== undefined && [...this.#pending].every((each) => each.obstacle !== undefined))
          throw blockedWait(call.verb, call.obstacle);
      }
    }
  }

  /** The same for an operation with a time limit of its own, which cannot be extended. */
  async once<Result>(call: Call<unknown>, obstacle: Obstacle, operation: Promise<Result>): Promise<Result> {
    call.findObstacle = obstacle;
    const faultsBefore = this.#faults;
    return operation.catch((error: unknown) => {
      const excuse = obstacle() ?? (this.#faults === faultsBefore ? undefined : 'the scenario injects faults');
      throw isOfLiveness(error) && excuse !== undefined ? blockedWait(call.verb, excuse) : error;
    });
  }

  /** Names a fault in the way of an operation that the scenario still expects to end. */
  obstacleOfPending(): string | undefined {
    return [...this.#pending]
      .map(({ mayHang, findObstacle }) => (mayHang ? undefined : findObstacle?.()))
      .find(Boolean);
  }

  /** Asks the scenario something in the middle of a node's step, where it must not change the world. */
  withinStep(predicate: () => boolean): boolean {
    this.#isInStep = true;
    try {
      return predicate();
    } catch (error) {
      this.onThrown(error);
      return false;
    } finally {
      this.#isInStep = false;
    }
  }

  /** Lets the scenario end without an operation. Any pending call may belong to a promise that the scenario has made itself. */
  allowHang(operation: Promise<unknown>): void {
    for (const call of operation instanceof Call ? [operation] : this.#pending) call.mayHang = true;
  }

  /** Makes a misspelled property an error. As `undefined`, it could fail an assertion, and so the solution. */
  strict<Target extends object>(noun: string, target: Target): Target {
    return new Proxy(target, {
      get: (_, key) => {
        if (typeof key === 'symbol' || key in target || key === 'then') return Reflect.get(target, key);
        const mistake = new Mistake(`${noun} has no '${key}'`, suggest(key, Object.keys(target)));
        // Node's own code probes for properties such as `toJSON`.
        if (mistake.stack?.split('\n')[2]?.includes(`${SCRIPT_NAME}:`)) throw mistake;
        return undefined;
      },
    });
  }

  /** Notes the promises in a result that the scenario does not use. */
  onDiscarded(result: unknown): void {
    for (const promise of [result].flat()) {
      if (!(promise instanceof Promise) || promise instanceof Call) continue;
      const site = new Error();
      this.#floating.add(site);
      void promise.finally(() => this.#floating.delete(site));
    }
  }

  /** Ends the run with an error that the scenario's own code has thrown. */
  onThrown(error: unknown): void {
    if (!(error instanceof AssertionError)) {
      this.#end(asMistake(error), error);
      return;
    }
    const [floating] = this.#floating;
    if (floating !== undefined) {
      const hint =
        'add `await`, and use `for … of` instead of forEach(); for work in the background, await its promise later';
      this.#end(
        new Mistake('an assertion fails while this call, which is not awaited, is still running', hint),
        floating,
      );
      return;
    }
    const loose = this.#calls.findLast(({ isAwaited }) => !isAwaited);
    if (loose && (loose.returnsBefore === this.#returns || [error.actual, error.expected].includes(loose))) {
      this.#endUnawaited(loose);
      return;
    }
    const hint = loose && `the ${loose.verb}() in line ${this.#lineOf(loose.site)?.line} has not been awaited yet`;
    this.#end(failedAssertion(this.world, { ...assertionDetails(error), hint }), error);
  }

  /** The promises of the nodes belong to other realms, and are their host's business. */
  readonly #onRejection = (reason: unknown, promise: unknown): void => {
    if (promise instanceof Promise) this.onThrown(reason);
  };

  #requireAwaits(): void {
    const loose = this.#calls.find(({ isAwaited }) => !isAwaited);
    if (loose !== undefined) this.#endUnawaited(loose);
    const late = [...this.#pending].find(({ mayHang }) => !mayHang);
    if (late === undefined) return;
    const hint = 'await the function that makes this call; for an operation that may hang, use completes()';
    this.#end(new Mistake(`it has returned while ${late.verb}() is still waiting`, hint), late.site);
  }

  #endUnawaited({ verb, site }: Call<unknown>): void {
    this.#end(new Mistake(`${verb}() is not awaited`, 'add `await` before the call'), site);
  }

  /** @param site has the line in its stack; absent: the current line. */
  #end(error: unknown, site?: unknown): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#endedAt = this.#lineOf(site) ?? this.line;
    this.#reject(error instanceof Mistake ? brokenScenario(error) : error);
    this.world.wakeDriver();
  }

  #lineOf(site: unknown): ScenarioLine | undefined {
    return lineOf(site, this.#scenario.script);
  }
}
