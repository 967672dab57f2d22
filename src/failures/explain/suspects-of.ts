import { power } from '../../base/portable-math.ts';
import { wholeStack } from '../../testkit/lab-test/worded.ts';
import type { Question } from '../obligations/question.ts';
import { leadsOf } from '../slice/criteria.ts';
import type { Criterion } from '../slice/focus.ts';
import { leadsOfStacks } from '../slice/frames.ts';
import { scaled } from '../slice/question.ts';
import { isSameField, type Sources } from '../slice/sources.ts';
import { SUSPECTS_MAX, type Suspect } from '../slice/suspect.ts';
import { findSuspects } from '../slice/suspects.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { exprsOf, isOperation, lastName, type Stmt } from '../source/syntax.ts';
import type { History } from '../trail/history.ts';
import type { Wait } from '../waits/wait.ts';
import type { Explanation } from './explanation.ts';
import { framesIn } from './place-of-stack.ts';

/** Each further step or wait has this share of the suspicion of the one before. */
const LATER = 0.75;
/** The shares of the waits and of the other key events, once a wrong step is known. */
const BESIDE_MISTAKE = { waits: 0.6, others: 0.3 };
/** The shares that a statement keeps: of Raft if only a service has broken an obligation, and of a check for another rule. */
const KEPT = { trusted: 0.15, unconcerned: 0.5 };

/** The lines behind a failure, the likeliest first: from its wrong steps, its waits, and its own stacks. */
export function suspectsOf(
  explanation: Explanation,
  sources: Sources,
  question: Question,
  { waits, history }: { waits: readonly Wait[]; history: History | undefined },
): Suspect[] {
  const trustsRaft = explanation.followed !== undefined && !waits.some(({ isOfRaft }) => isOfRaft);
  const inTurn = (weight: number, criteria: readonly Criterion[]) =>
    criteria.flatMap((each, place) => scaled(weight * power(LATER, place), leadsOf(sources, each, trustsRaft)));
  const ofWaits = waits.flatMap(({ criteria }, place) => inTurn(power(LATER, place / 2), criteria));
  const stacks = framesIn(wholeStack(question)).filter(({ length }) => length > 0);
  const isCrash = question.kind === 'crash' && question.cause !== 'deadlock';
  const ofStacks = leadsOfStacks(sources.trace, stacks, question.event, isCrash);
  const keyEventAt = (event: number) => explanation.keyEvents.find((each) => each.event === event);
  // An omission has no statement, so the waits say more about it than a step that is only near it.
  const decisive = explanation.decisiveEvents.map((event) => keyEventAt(event) ?? { event, isOmission: undefined });
  const wrong = decisive.filter(({ isOmission }) => !isOmission || ofWaits.length === 0);
  const isMarked = wrong.some(({ event }) => keyEventAt(event)?.role === 'mistake' || keyEventAt(event)?.isCause);
  // The operation after which a test has measured a cost is no nearer to its cause than any other.
  if (question.kind === 'cost' && !isMarked && ofWaits.length + ofStacks.length === 0) return [];
  const others = explanation.keyEvents
    .filter((each) => !wrong.includes(each) && (each.role !== 'before' || each.effect))
    .reverse();
  const isKnown = wrong.length > 0 || ofWaits.length > 0 || ofStacks.length > 0;
  // Without a wrong step, the last loss of the subject is the best lead.
  const isProved = explanation.keyEvents.some(({ role }) => role === 'mistake');
  const losses = history?.rows.filter(({ isLoss, site }) => isLoss && site !== undefined && !isProved) ?? [];
  // A stuck lock and a crash depend on their own statements, whatever else was going on.
  const isOwn = ofStacks.length > 0 && (question.cause === 'deadlock' || (question.kind === 'crash' && !isMarked));
  const leads = isOwn
    ? ofStacks
    : [
        ...inTurn(isMarked || ofWaits.length + ofStacks.length === 0 ? 1 : BESIDE_MISTAKE.waits, wrong),
        ...scaled(isMarked ? BESIDE_MISTAKE.waits : 1, ofWaits),
        ...scaled(isMarked ? LATER : 1, ofStacks),
        ...inTurn(ofWaits.length > 0 ? BESIDE_MISTAKE.waits : 1.3, losses.slice(-1)),
        ...inTurn(isKnown ? BESIDE_MISTAKE.others : 1, others),
      ];
  const unconcerned = keyEventAt(explanation.decisiveEvent)?.unconcerned ?? [];
  const shareOf = (stmt: Stmt) =>
    trustsRaft && isOfRaft(stmt.func) ? KEPT.trusted : isOnlyAbout(stmt, unconcerned) ? KEPT.unconcerned : 1;
  return findSuspects(sources, leads, { most: SUSPECTS_MAX, shareOf });
}

function isOnlyAbout(stmt: Stmt, names: readonly (string | undefined)[]): boolean {
  const exprs = exprsOf(stmt);
  const isAbout = exprs.some((expr) => names.some((name) => name && isSameField(name, lastName(expr))));
  return isAbout && !exprs.some((expr) => isOperation(expr, '&&', '||'));
}
