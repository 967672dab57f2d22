import { groupBy, uniqueBy } from '../../base/group-by.ts';
import { oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import type { KeyEvent } from './key-event.ts';
import type { Question } from './question.ts';

/** A run that failed, and what is known of it. */
export interface Facts {
  run: RecordedRun;
  question: Question;
  /** Absent if the run was recorded without statements and variables. */
  code: ParsedCode | undefined;
  /** The steps that have broken an obligation which rests on this one. */
  above?: readonly KeyEvent[] | undefined;
}

/**
 * A lemma in the proof of a property. It speaks of what the nodes stored, sent, acknowledged and applied.
 *
 * @returns the step that has broken it, with the steps that show why; undefined unless the run shows one.
 */
export type Obligation<Known extends Facts = Facts> = (facts: Known) => readonly KeyEvent[] | undefined;

/** The lemmas of a property, each after those whose failure would break it, too. Those in one list do not depend on each other. */
export type Proof<Known extends Facts = Facts> = readonly (Obligation<Known> | readonly Obligation<Known>[])[];

/** The first lemma of a proof that the run breaks. Of independent ones, that is the one with the earliest proved mistake. */
export function firstBroken<Known extends Facts>(proof: Proof<Known>, facts: Known): readonly KeyEvent[] | undefined {
  const eventOf = (found: readonly KeyEvent[]) =>
    found.find(({ role }) => role === 'mistake')?.event ?? Number.MAX_SAFE_INTEGER;
  return firstOf(proof, (lemmas) => {
    const found = [lemmas]
      .flat()
      .map((obligation) => obligation(facts))
      .filter((each) => each !== undefined);
    return found.sort((a, b) => eventOf(a) - eventOf(b))[0];
  });
}

/** What a lemma finds in a run, whatever has failed there. */
export interface Trial {
  /** The name of its function. */
  by: string;
  found: readonly KeyEvent[] | undefined;
}

/** Tries every lemma of some proofs once, as if the first property that rests on it had failed. */
export function tryProofs<Known extends Facts>(proofs: Readonly<Record<string, Proof<Known>>>, facts: Known): Trial[] {
  const all = Object.entries(proofs).flatMap(([property, proof]) => proof.flat().map((lemma) => ({ lemma, property })));
  return uniqueBy(all, ({ lemma }) => lemma).map(({ lemma, property }) => ({
    by: lemma.name,
    found: lemma({ ...facts, question: { ...facts.question, property } }),
  }));
}

/** The first answer that one of the items gives. */
export function firstOf<Item, Answer>(
  items: Iterable<Item>,
  ask: (item: Item) => Answer | undefined,
): Answer | undefined {
  for (const item of items) {
    const answer = ask(item);
    if (answer !== undefined) return answer;
  }
  return undefined;
}

const stepsByNode = oncePerRun((run) => groupBy(run.record.steps, ({ node }) => node));

/** The steps of a node after one event, and up to another. */
export function stepsOf(run: RecordedRun, node: number, after = 0, until = Number.POSITIVE_INFINITY): RecordedStep[] {
  return (stepsByNode(run).get(node) ?? []).filter(({ event }) => event > after && event <= until);
}

/** Tests wait longer than this before they give up, so nothing has disturbed the servers in this time. */
const END_MS = 4_000;

/** The first event of the last seconds of a run. What keeps a run from going on shows there. */
export function endOf({ record: { steps, endMs } }: RecordedRun): number {
  return steps.find(({ atMs }) => atMs >= endMs - END_MS)?.event ?? Number.POSITIVE_INFINITY;
}

/** The time from one event to another, or to the end of the run. */
export function msBetween(run: RecordedRun, from: number, to?: number): number {
  const timeOf = (event: number) => run.record.steps[run.positionAt(event)]?.atMs ?? 0;
  return (to === undefined ? run.record.endMs : timeOf(to)) - timeOf(from);
}
