import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { stepsOf } from '../../../../failures/obligations/obligation.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';

/** A server that applies so many entries after a step reads its log as it has written it. */
const APPLIES_MIN = 10;

/** A step after which a server's variables or its disk contradict what the run has put there. */
export interface Damage {
  event: number;
  /** The damage can explain only failures of this kind. */
  of: 'election' | 'log';
  /** The mistake, and the steps that show why it is one. */
  keyEvents: readonly KeyEvent[];
}

export function damageBy(mistake: KeyEvent, others: readonly KeyEvent[] = []): Damage {
  return { event: mistake.event, of: 'log', keyEvents: [...others, mistake] };
}

export function goesOn(run: RecordedRun, { node, event }: RecordedStep): boolean {
  return stepsOf(run, node, event).flatMap(({ applies = [] }) => applies).length >= APPLIES_MIN;
}
