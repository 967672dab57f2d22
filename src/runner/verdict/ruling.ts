import type { Named, RulingName } from '../../testkit/lab-test/during-run.ts';
import { type Outcome, ruled as ruledInRun } from '../../testkit/lab-test/ruled.ts';
import type { Finding, RunFailure } from '../../testkit/lab-test/test-run.ts';
import { EMPTY_RUN, type RunResult, type SkipReason, type Uncounted } from './run-result.ts';

/** What a ruling makes of a run. */
export type Decision =
  | Outcome
  /** The run passes, and its failure becomes these findings. */
  | { is: 'warning'; findings: readonly Finding[] }
  /** The run passes, because other runs decide its test. */
  | { is: 'uncounted'; why: Uncounted }
  /** No points are given or taken, unless another seed or our tests decide. */
  | { is: 'unanswered'; failure: RunFailure }
  /** `isVoid`: no figure of the run can be trusted. */
  | { is: 'error of labs'; failure: RunFailure; isVoid?: true }
  | { is: 'skipped'; why: SkipReason; noVerdict?: string };

/** The fields of a run that rulings read and derive. */
export type Ruled = Pick<RunResult, 'status' | 'failure' | 'findings' | 'rulings' | 'noVerdict'>;

/** A pure function of the facts, and of the run as earlier rulings have left it. It returns false or undefined if it does not apply. */
export interface Ruling<Facts, Request> extends Named {
  decide(run: Ruled, facts: Facts): Decision | { asksFor: Request } | false | null | undefined;
}

export type Judged<Run, Request> = { run: Run } | { run?: undefined; asksFor: Request };

/** Applies a list in its order, until a ruling asks for another run. */
export function applyRulings<Run extends Ruled, Facts, Request>(
  rulings: readonly Ruling<Facts, Request>[],
  given: Run,
  facts: Facts,
): Judged<Run, Request> {
  let run = given;
  for (const ruling of rulings) {
    const decision = ruling.decide(run, facts);
    if (decision && 'asksFor' in decision) return decision;
    if (decision) run = ruled(run, ruling, decision);
  }
  return { run };
}

/** A copy of a run after a ruling. */
export function ruled<Run extends Ruled>(
  run: Run,
  ruling: RulingName | Named,
  decision: Decision = { is: 'unchanged' },
): Run {
  if (decision.is === 'unchanged' || decision.is === 'failed' || decision.is === 'undecided')
    return ruledInRun(run, ruling, decision);
  const derived: Ruled = { ...decided(run, decision), ...(run.rulings && { rulings: run.rulings }) };
  return ruledInRun(derived as Run, ruling);
}

function decided(run: Ruled, decision: Exclude<Decision, Outcome>): Ruled & Partial<RunResult> {
  const passed = { ...run, status: 'passed', failure: null } as const;
  switch (decision.is) {
    case 'warning':
      return { ...passed, findings: [...(run.findings ?? []), ...decision.findings] };
    case 'uncounted':
      return { ...passed, uncounted: decision.why };
    case 'unanswered': {
      const { failure } = decision;
      return { ...EMPTY_RUN, noVerdict: failure.message, status: 'inconclusive', failure: { ...failure, rule: null } };
    }
    case 'error of labs':
      return {
        ...(decision.isVoid ? EMPTY_RUN : run),
        status: 'harness-error',
        failure: { ...decision.failure, rule: null },
      };
    case 'skipped': {
      const { noVerdict } = decision;
      return {
        ...EMPTY_RUN,
        status: 'skipped',
        failure: null,
        skipReason: decision.why,
        ...(noVerdict && { noVerdict }),
      };
    }
  }
}
