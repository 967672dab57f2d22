import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import type { KeyEvent } from '../diagnose/key-event.ts';
import { changesOnTrail } from '../diagnose/trail/focus.ts';
import { interestOn } from '../diagnose/trail/interest.ts';
import type { CodeOfRun } from '../own-code/code-of-run.ts';
import { criteriaIn } from '../own-code/decision.ts';
import type { Interest } from '../own-code/excerpt.ts';
import type { Story } from './story.ts';

/** Changes of variables that are told with a step. */
export const CHANGES_MAX = 2;

/** The part of a step that a story is about, and the statements that matter in it. */
export function interestIn(
  { followed }: Story,
  code: CodeOfRun,
  whole: RecordedStep,
  keyEvent: KeyEvent | undefined,
): { step: RecordedStep; interest: Interest } {
  if (followed === undefined) return { step: whole, interest: { criteria: criteriaIn(code, whole, keyEvent) } };
  const { trail, foci } = followed;
  const step = code.partFor(whole, keyEvent?.index);
  const steps = (step === whole && foci.find(({ event }) => event === step.event)?.steps) || [step];
  const changes = changesOnTrail(trail, code, whole).slice(0, CHANGES_MAX);
  return { step, interest: interestOn(trail, code, { step, steps }, keyEvent ?? {}, changes) };
}
