import type { KvHistory } from '../../checker/kv-history.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { ReturnedCall } from '../../testkit/lab-test/observations/calls.ts';
import type { Observation } from '../../testkit/lab-test/observations/observation.ts';
import { cut } from '../../testkit/lab-test/observations/queries.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import { ANSWER_MS } from '../../testkit/servers/await-answer.ts';
import type { Cluster } from '../../testkit/servers/cluster.ts';
import type { Demands, Gap } from '../play/demands.ts';
import { doubtfulScenario } from '../play/verdicts.ts';
import type { LabCode } from './lab-code.ts';
import { answerOf, named } from './model/expect-model.ts';
import type { Call } from './model/history-checker.ts';
import type { Input } from './model/step.ts';
import { transactionsOf } from './model/transactions.ts';
import { ruleOf } from './record.ts';

/** One slow attempt may outlast the time for an answer, and prove nothing. */
const ATTEMPTS_MIN = 3;

type Use = 'read' | 'write';

interface Run extends Pick<Cluster, 'world' | 'faults'> {
  lab: DeclaredLab;
  code: LabCode;
  demands: Demands;
  kinds: ReadonlyMap<string, readonly SimNode[]>;
  inService: readonly SimNode[];
  history: KvHistory<Input, string>;
  calls: readonly Call[];
}

const resultOf = (method: string): string => `a result of ${method}()`;

/**
 * Demands results that a model can judge. A call that gives up is never checked, and neither is a transaction that aborts. Both are
 * allowed under faults, but code that does nothing else has shown nothing.
 */
export class Progress {
  readonly #cluster: Run;
  /** The calls that we have made for the model. No assertion of a test judges them. */
  readonly #drawn = new Set<Input>();
  readonly #givenUp = new Set<Input>();
  readonly #keys = new Set<string>();
  #calmSinceMs: number = Number.POSITIVE_INFINITY;

  constructor(cluster: Run) {
    this.#cluster = cluster;
  }

  hasGivenUp(input: Input): boolean {
    return this.#givenUp.has(input);
  }

  onDraw(input: Input): void {
    this.#drawn.add(input);
  }

  onResult(input: Input, isUnknown: boolean): void {
    const { demands, lab, faults, kinds, inService, world } = this.#cluster;
    const key = resultOf(input.method);
    if (!isUnknown) {
      demands.observe(key);
      return;
    }
    this.#givenUp.add(input);
    const mayWait = lab.model?.mayWait?.includes(input.method);
    const isDrawn = this.#drawn.has(input);
    const allRun = inService.every(({ isAlive }) => isAlive) && kinds.values().every(({ length }) => length > 0);
    // After a fault, a lock may belong to a call that has given up. A test's own call may be meant to find a server gone.
    if (mayWait ? faults.schedule.length > 0 || !world.network.isReliable : !isDrawn && !allRun) return;
    this.#keys.add(key);
    // Only the test knows what its own calls, or a server that it leaves down, allow from now on.
    if (isDrawn && allRun && !mayWait) demands.demandAgain(key, this.gapOf(input.method));
    else demands.demand(key, this.gapOf(input.method));
  }

  /** Tells whether the model still lacks something that further operations may show. */
  get isOwed(): boolean {
    this.#countCommits();
    return this.#keys.values().some((key) => this.#cluster.demands.isOpen(key));
  }

  /** Tells whether such operations are in vain. */
  get isLost(): boolean {
    const { demands, lab } = this.#cluster;
    return (lab.clerk?.methods ?? []).some((method) => demands.isOpen(resultOf(method)) && this.hasHadItsTime(method));
  }

  /** The faults have ended. */
  beginCalm(): void {
    this.#calmSinceMs = this.#cluster.world.nowMs;
  }

  /** Tells whether a method has given up for as long as any call may take. */
  hasHadItsTime(method: string): boolean {
    const attempts = this.#givenUpInCalm(method);
    return attempts.length >= ATTEMPTS_MIN && this.#cluster.world.nowMs >= attempts[0]!.callAt + ANSWER_MS;
  }

  /** The end of a run in which a method keeps giving up. */
  gapOf(method: string): Gap {
    return () => {
      const calls = this.#givenUpInCalm(method);
      // The test's assertions judge a method that the model never draws.
      if (calls.length === 0 && !this.#drawn.values().some((input) => input.method === method)) return undefined;
      return this.#verdictOn(calls, resultOf(method), (last) => ({ kind: 'gives-up', ...last, times: calls.length }));
    };
  }

  #countCommits(): void {
    const { lab, code, calls, demands } = this.#cluster;
    if (lab.model?.level === undefined) return;
    const usesOf = (accesses: readonly { op: string }[]): Use[] =>
      accesses.map(({ op }) => (op === 'read' ? 'read' : 'write'));
    for (const { accesses, aborted, returnAt } of transactionsOf(calls, code)) {
      if (aborted || returnAt === undefined) continue;
      for (const use of usesOf(accesses)) demands.observe(`a committed ${use}`);
    }
    const drawn = calls.filter(({ input }) => this.#drawn.has(input) && !lab.model?.mayWait?.includes(input.method));
    const tried = drawn.flatMap(({ clientId, input }) =>
      usesOf(code.accesses(String(clientId), input, undefined).accesses),
    );
    for (const use of new Set(tried)) {
      this.#keys.add(`a committed ${use}`);
      demands.demand(`a committed ${use}`, () => {
        const aborts = this.#inCalm().filter(
          ({ clientId, input, output }) =>
            this.hasGivenUp(input) || code.accesses(String(clientId), input, output).ends === 'abort',
        );
        return this.#verdictOn(aborts, `a committed ${use}`, (last) => ({
          kind: 'never-commits',
          ...last,
          use,
          times: aborts.length,
        }));
      });
    }
  }

  /** The code is to blame only if it has tried in vain while all servers ran. */
  #verdictOn(attempts: readonly Call[], what: string, observe: (last: ReturnedCall) => Observation): ReturnType<Gap> {
    const { lab, inService } = this.#cluster;
    const down = inService.find(({ isAlive }) => !isAlive)?.spec.name;
    const last = attempts.at(-1);
    if (last === undefined || attempts.length < ATTEMPTS_MIN || down !== undefined)
      return doubtfulScenario({ kind: 'no-result-shown', what, down });
    const seen = observe({ ...named(last), result: cut(last.output ?? '') });
    return new PropertyViolated(ruleOf(lab, 'every-call-returns'), { ...seen, evidence: [answerOf(last)] });
  }

  /** The calls of a method since its last known result. */
  #givenUpInCalm(method: string): Call[] {
    const calls = this.#inCalm().filter(({ input }) => input.method === method);
    return calls.slice(calls.findLastIndex(({ input }) => !this.hasGivenUp(input)) + 1);
  }

  /** The calls that have begun and returned since the faults ended. */
  #inCalm(): Call[] {
    return this.#cluster.history
      .operations()
      .filter(({ callAt, output }) => callAt >= this.#calmSinceMs && output !== undefined);
  }
}
