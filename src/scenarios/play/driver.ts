import { shownLine } from '../../base/shown-text.ts';
import { delaysMessages } from '../../harness/holds.ts';
import type { World } from '../../harness/world.ts';
import type { Words } from '../../testkit/lab-test/observations/kind.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { ScenarioLine, ScenarioScript, UserScenario } from '../../testkit/lab-test/user-scenario.ts';
import { loopGuard, Mistake } from '../mistake.ts';
import type { BadValue, Complaint, FromStudent, OpenRealm } from '../protocol.ts';
import { Bridge, type ScenarioPromise } from '../realms/bridge.ts';
import { type LoadedScript, loadScript, sourceOf } from '../realms/load-script.ts';
import { Demands } from './demands.ts';
import { brokenScenario, failedAssertion, quoting } from './verdicts.ts';

/** The most calls at one instant. Their events stay below the number at which the servers are said to be spinning. */
const CALLS_MAX = 5_000;

/** A call of a verb that the scenario has to await. */
export interface Call {
  readonly verb: string;
  /** A line of the script. */
  readonly line: number | undefined;
  /** True if the scenario has seen it hang, and so may end without it. */
  mayHang: boolean;
}

/** A function of a lab's definition that runs like a test. */
interface LabCheck {
  /** In messages: `the final check`. */
  name: string;
  blame(words: Words): Error;
}

/** Stands between a scenario and the world. It knows the scenario's current line, and whose fault each error is. */
export class Driver {
  readonly world: World;
  readonly bridge: Bridge;
  readonly demands: Demands;
  /** True if the test's function calls `measure()`, by itself or through another function. */
  isMeasuring = false;
  readonly pending = new Set<Call>();
  /** Present once labs has ended the scenario's faults. It replaces any end that the scenario itself comes to. */
  overruling: { error: Error; line: number | undefined } | undefined;
  /** Present once a script has been loaded that defines a lab. */
  lab: LoadedScript['lab'];
  /** Makes the failure for a student's value over which the script has tripped. */
  blameValue: ((value: BadValue) => Error) | undefined;
  readonly #scenario: UserScenario;
  readonly #countCall: () => void;
  /** Present while a lab's final check runs, or the work of its added tests. */
  #check: LabCheck | undefined;
  #isOver = false;
  #isInStep = false;
  #endedAt: ScenarioLine | undefined;
  #reject: (error: unknown) => void = () => {};

  constructor(world: World, scenario: UserScenario) {
    this.world = world;
    this.#scenario = scenario;
    this.demands = new Demands(world);
    this.#countCall = loopGuard(CALLS_MAX, 'calls', () => world.nowMs);
    this.bridge = new Bridge({
      nowMs: () => world.nowMs,
      onError: (error) => this.end(error),
    });
  }

  /** The line at which the scenario has failed or is waiting. Before and after its function, that is its first line. */
  get line(): ScenarioLine {
    const waiting = [...this.pending].findLast(({ mayHang }) => !mayHang) ?? [...this.pending].at(-1);
    return this.#endedAt ?? sourceOf(this.#scenario.script, waiting?.line) ?? this.#scenario.at;
  }

  /** Runs the scenario's function. A failure ends the run directly, so the scenario cannot catch it. */
  play(openRealm: OpenRealm, verbs: object): Promise<void> {
    const { name } = this.#scenario;
    return new Promise((resolve, reject) => {
      this.#reject = reject;
      const declared = this.#load(openRealm).find((each) => each.name === name);
      this.isMeasuring = this.script.measuringLines?.includes(declared?.line ?? 0) ?? false;
      const finish = (): void => {
        this.#onReturn();
        resolve();
      };
      if (declared === undefined) this.end(new Mistake(`its file no longer declares ${name}`));
      else this.bridge.enter('play', declared.body, verbs, finish);
    });
  }

  /** Runs only the top level of the script, for a test that `labs` has added to a lab. */
  load(openRealm: OpenRealm): void {
    this.#reject = (error) => this.world.scheduler.scheduleTask(0, () => this.abort(error));
    this.#load(openRealm);
  }

  /** Runs a function of a lab whose assertions hold after any faults. A failure ends the run directly. */
  check(code: unknown, verbs: object, check: LabCheck): Promise<void> {
    this.#check = check;
    return new Promise((resolve) => {
      this.bridge.enter('play', code, verbs, () => {
        this.#check = undefined;
        resolve();
        this.world.wakeDriver();
      });
    });
  }

  get isInFinalCheck(): boolean {
    return this.#check !== undefined;
  }

  /** The end of a run in which an assertion or a condition has failed. */
  failedAssertion(words: Words): Error {
    // A strategy of `labs fuzz` goes on delaying messages after the faults have ended.
    const blame = delaysMessages(this.world.variation) ? undefined : this.#check?.blame;
    return blame?.(words) ?? failedAssertion(this.world, words);
  }

  /** Closes the realm, and adds the scenario's line to the run's failure. */
  async leave(failure: RunFailure | null): Promise<RunFailure | null> {
    this.#isOver = true;
    const death = await this.bridge.close();
    const ofDeath = death && failure?.cause === 'broken-scenario' && brokenScenario(new Mistake(shownLine(death)));
    return failure && { ...failure, ...(ofDeath && { message: ofDeath.message }), scenario: this.line };
  }

  /** Makes a verb that takes effect at once. */
  action<Args extends unknown[], Result>(act: (...args: Args) => Result): (...args: Args) => Result {
    const verb = (...args: Args): Result => {
      const { line } = this.bridge;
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
        this.end(error, line);
        throw error;
      }
    };
    return this.bridge.offer(verb, { kind: 'needs-line' });
  }

  /** Makes a verb that the scenario has to await. @param gives converts its result. */
  wait<Args extends unknown[], Result>(
    verb: string,
    work: (call: Call, ...args: Args) => Promise<Result>,
    gives = (result: Result): unknown => result,
  ): (...args: Args) => Promise<Result> {
    const { bridge } = this;
    return this.action((...args: Args) => {
      const call: Call = { verb, line: bridge.line, mayHang: false };
      this.pending.add(call);
      const onResult = (result: Result): void => {
        if (this.#isOver) return;
        this.pending.delete(call);
        bridge.enter('settle', call, gives(result));
      };
      work(call, ...args).then(onResult, (error: unknown) => this.end(error, call.line));
      // It arrives as a promise.
      return bridge.offer(call, { kind: 'call', verb }) as unknown as Promise<Result>;
    });
  }

  /** Asks the scenario something in the middle of a node's step, where it must not change the world. */
  withinStep(predicate: () => boolean): boolean {
    this.#isInStep = true;
    try {
      return predicate();
    } catch (error) {
      this.end(error);
      return false;
    } finally {
      this.#isInStep = false;
    }
  }

  /** Lets the scenario end without an operation. Any pending call may belong to a promise that the scenario has made itself. */
  allowHang(operation: ScenarioPromise): void {
    for (const call of this.pending) call.mayHang ||= (operation.call ?? call) === call;
  }

  /** Offers an object to the scenario, where a misspelled property is a mistake. */
  strict<Target extends object>(noun: string, target: Target): Target {
    return this.bridge.offer(target, { kind: 'object', noun });
  }

  /** Offers a value by its JSON. */
  json(text: string): object {
    return this.bridge.offer({}, { kind: 'json', text });
  }

  get script(): ScenarioScript {
    return this.#scenario.script;
  }

  /** Offers values of a student's nodes. The realm follows what the script reads of them. */
  fromStudent(values: FromStudent): object {
    return this.bridge.offer({}, values);
  }

  /** Throws an error of a lab's invariant or model, which may run in a node's step, or after the scenario has ended. */
  abort(error: unknown, line?: number): never {
    this.placeAt(line);
    throw error instanceof Mistake ? brokenScenario(error) : error;
  }

  /** Names the line of the script at which the run ends. */
  placeAt(line: number | undefined): void {
    this.#endedAt = sourceOf(this.#scenario.script, line) ?? this.line;
  }

  /** Ends the run, unless it has ended. @param line a line of the script; absent: the current one. */
  end(error: unknown, line?: number): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.placeAt(line);
    this.#reject(error instanceof Mistake ? brokenScenario(error) : error);
    this.world.wakeDriver();
  }

  #load(openRealm: OpenRealm): LoadedScript['scenarios'] {
    const { world, bridge } = this;
    const { script } = this.#scenario;
    const random = world.stream('scenario/Math.random');
    bridge.open(openRealm, script.code);
    const { scenarios, lab } = loadScript(bridge, script, {
      complain: (complaint) => this.#onComplaint(complaint),
      random: () => random.float(),
      watchedFields: world.variation.surveys || JSON.stringify(script.fieldKinds ?? {}),
      hasLargeIntegers: world.isGo,
      log: world.isLogging
        ? (level, text) => world.log(this.#scenario.lab ? 'test' : 'scenario', level, text)
        : undefined,
    });
    this.lab = lab;
    return scenarios;
  }

  #onComplaint({ message, hint, line, expected, actual = '', badValue }: Complaint): void {
    if (this.overruling) this.end(this.overruling.error, this.overruling.line);
    else if (badValue && this.blameValue && this.script.isSolved) this.end(this.blameValue(badValue), line);
    else if (expected === undefined) this.end(new Mistake(message, hint), line);
    else
      this.end(
        this.failedAssertion({
          message: quoting(this.#check?.name ?? 'the test’s assertion', message),
          expected,
          actual,
          hint: hint || undefined,
        }),
        line,
      );
  }

  #onReturn(): void {
    const late = [...this.pending].find(({ mayHang }) => !mayHang);
    const hint = 'await the function that makes this call; for an operation that may hang, use completes()';
    if (this.overruling) this.end(this.overruling.error, this.overruling.line);
    else if (late) this.end(new Mistake(`it has returned while ${late.verb}() is still waiting`, hint), late.line);
    this.#endedAt ??= this.#scenario.at;
    this.#isOver = true;
  }
}
