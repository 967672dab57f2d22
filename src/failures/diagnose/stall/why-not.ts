import { OUTCOME } from '../../../harness/nodes/variables/line-log.ts';
import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import { type CodeOfRun, isCondition, type Ran } from '../../own-code/code-of-run.ts';
import { EFFECTS } from '../../own-code/effects.ts';
import { callersOf, DISTANCE_MAX, leadsTo, TARGETS_MAX } from '../../own-code/obstacles.ts';
import type { Statement } from '../../own-code/own-code.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { TIMEOUT_MS_MAX } from './group.ts';
import { type Effect, msAt, PATIENCE_MS } from './wait.ts';

/** The statement at which the way to another one ends. */
export interface Obstacle {
  /** Its last execution, and the step of that. */
  ran: Ran;
  step: RecordedStep;
  /** Number of the steps in which it went this way. */
  times: number;
  /** The statement at which the function has been blocked since that step. */
  blockedAt?: Statement | undefined;
}

/** A loop that waits for its next tick goes on sooner. */
const BLOCKED_MS = 300;
const ENDLESS = /^(for( true)? \{|(for|while)\b.*killed)/;

/** Finds out why statements do not run on one node, from the conditions that did (Ko & Myers 2008, the Whyline). */
export class WhyNot {
  readonly #code: CodeOfRun;
  readonly #run: RecordedRun;
  /** The node's steps since its last boot. */
  readonly #steps: readonly RecordedStep[];
  readonly #ran = new Map<number | undefined, readonly Ran[]>();
  readonly #untilMs: number;

  constructor(code: CodeOfRun, run: RecordedRun, node: number, until: number = Number.POSITIVE_INFINITY) {
    this.#code = code;
    this.#run = run;
    const steps = run.record.steps.filter((step) => step.node === node && step.event <= until);
    this.#steps = steps.slice(
      Math.max(
        0,
        steps.findLastIndex(({ told }) => told === 'boot'),
      ),
    );
    this.#untilMs = msAt(run, until);
  }

  /** The statements that have an effect: those that look like it, or else those that run most often with it and seldom otherwise. */
  statementsWith({ isIn, statement: pattern }: Effect): Statement[] {
    const alike = pattern === undefined ? [] : this.statementsLike(pattern);
    if (alike.length > 0) return alike;
    const [inside, outside] = [new Map<Statement, number>(), new Map<Statement, number>()];
    const paths = new Map<string, { step: RecordedStep; times: number }>();
    for (const step of this.#run.record.steps) {
      const key = `${step.ran} ${isIn(step)}`;
      paths.set(key, { step, times: (paths.get(key)?.times ?? 0) + 1 });
    }
    for (const { step, times } of paths.values()) {
      const counts = isIn(step) ? inside : outside;
      for (const each of new Set(this.#ranIn(step).map(({ statement }) => statement)))
        counts.set(each, (counts.get(each) ?? 0) + times);
    }
    const own = [...inside].filter(([each, times]) => (outside.get(each) ?? 0) * 10 <= times);
    const most = Math.max(...own.map(([, times]) => times));
    return own.flatMap(([each, times]) => (times === most ? each : [])).slice(-TARGETS_MAX);
  }

  statementsLike(pattern: RegExp): Statement[] {
    return this.#code.code.statements.filter((each) => pattern.test(this.#code.textOf(each).slice(0, 200)));
  }

  /** The obstacles on the ways to statements that have not run after an event, the nearest first. */
  obstacles(targets: readonly Statement[], since: number): Obstacle[] {
    const seen = new Set<Statement>();
    let level = targets;
    let ended: Obstacle | undefined;
    for (let distance = 0; distance <= DISTANCE_MAX && level.length > 0; distance++) {
      const [found, callers]: [Obstacle[], Statement[]] = [[], []];
      for (const target of level.filter((each) => !seen.has(each)).slice(0, TARGETS_MAX)) {
        seen.add(target);
        const visits = this.#visitsTo(target.function);
        const blockedAt = this.#blockedIn(visits.at(-1), target.function);
        // A statement may have run for another peer, or for another request.
        const last = visits.findLast((step) => this.#ranIn(step).some(({ statement }) => statement === target));
        if (last !== undefined && last.event > since && last.atMs > this.#untilMs - PATIENCE_MS) continue;
        const later = visits.filter(({ event, told }) => event > Math.max(since, last?.event ?? 0) && told !== 'boot');
        if (later.length === 0 && blockedAt === undefined) {
          callers.push(...callersOf(this.#code, target));
          ended ??= this.#endOfLoop(visits.at(-1), target);
        }
        const obstacle = this.#furthest(later.length === 0 && blockedAt ? visits.slice(-1) : later, target);
        const waiting = blockedAt && { ran: blockedAt, step: visits[visits.length - 1]!, times: 1 };
        const stop = obstacle ?? waiting;
        if (stop !== undefined) found.push({ ...stop, blockedAt: blockedAt?.statement });
      }
      // Of several in one step, the last one is the nearest miss.
      if (found.length > 0)
        return found.sort((a, b) => b.step.event - a.step.event || b.ran.statement.line - a.ran.statement.line);
      level = callers;
    }
    return ended === undefined ? [] : [ended];
  }

  /** The last condition of a goroutine that has returned from the loop around a statement. */
  #endOfLoop(last: RecordedStep | undefined, target: Statement): Obstacle | undefined {
    const isInLoop = this.#code.headersAround(target).some((each) => ENDLESS.test(this.#code.textOf(each)));
    const own =
      last && isInLoop ? this.#ranIn(last).filter(({ statement }) => statement.function === target.function) : [];
    const ran = own.findLast(isCondition);
    return last && ran && { ran, step: last, times: 1 };
  }

  /** The first or the last of some statements, in the last step that ran one. */
  latest(statements: readonly Statement[], which: 'first' | 'last'): Obstacle | undefined {
    const isOne = ({ statement }: Ran) => statements.includes(statement);
    const steps = this.#steps.filter((step) => this.#ranIn(step).some(isOne));
    const step = steps.at(-1);
    const ran =
      step &&
      this.#ranIn(step)
        .filter(isOne)
        .at(which === 'first' ? 0 : -1);
    return step && ran && { ran, step, times: steps.length };
  }

  #ranIn(step: RecordedStep): readonly Ran[] {
    if (!this.#ran.has(step.ran)) this.#ran.set(step.ran, this.#code.ranIn(step));
    return this.#ran.get(step.ran) ?? [];
  }

  #visitsTo(inFunction: number): RecordedStep[] {
    const paths = new Map<number | undefined, boolean>();
    return this.#steps.filter((step) => {
      if (!paths.has(step.ran))
        paths.set(
          step.ran,
          this.#ranIn(step).some(({ statement }) => statement.function === inFunction),
        );
      return paths.get(step.ran);
    });
  }

  /** The statement at which a function has stopped for good, if its last visit ended at one that can block. */
  #blockedIn(visit: RecordedStep | undefined, inFunction: number): Ran | undefined {
    if (visit === undefined || visit.atMs > this.#untilMs - BLOCKED_MS) return undefined;
    const ran = this.#ranIn(visit);
    const position = ran.findLastIndex(({ statement }) => statement.function === inFunction);
    const last = ran[position]!;
    const text = this.#code.textOf(last.statement);
    // The goroutine may have ended with a call that has returned.
    const isOver = isCondition(last) || (visit.told === 'reply' && last.turn === 0 && !visit.sends);
    if (isOver && EFFECTS.calling.test(text)) return undefined;
    const oversleeps = visit.atMs < this.#untilMs - TIMEOUT_MS_MAX && EFFECTS.waiting.test(text);
    return ran[position + 1]?.turn !== last.turn && (oversleeps || EFFECTS.blocking.test(text)) ? last : undefined;
  }

  /** The condition nearest to the target that these steps have reached. */
  #furthest(visits: readonly RecordedStep[], target: Statement): Obstacle | undefined {
    const isOnWay = new Map<Statement, boolean>();
    let best: Obstacle | undefined;
    for (const step of visits) {
      for (const ran of this.#ranIn(step)) {
        const { statement, outcome } = ran;
        if (outcome === OUTCOME.none || statement.function !== target.function) continue;
        if (!isOnWay.has(statement)) isOnWay.set(statement, leadsTo(this.#code, statement, target));
        if (!isOnWay.get(statement) || statement.line < (best?.ran.statement.line ?? 0)) continue;
        const before = best?.ran.statement === statement ? best : undefined;
        best = { ran, step, times: (before?.times ?? 0) + (before?.step === step ? 0 : 1) };
      }
    }
    return best;
  }
}
