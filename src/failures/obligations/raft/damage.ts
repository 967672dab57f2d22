import type { KeyEvent } from '../key-event.ts';

/** A step after which a server's variables or its disk contradict what the run has put there. */
export interface Damage {
  event: number;
  /** The damage can explain only failures of this kind. */
  of: 'election' | 'log';
  /** The mistake, and the steps that show why it is one. */
  keyEvents: readonly KeyEvent[];
}

export function damageBy(mistake: KeyEvent, others: readonly KeyEvent[] = [], of: Damage['of'] = 'log'): Damage {
  return { event: mistake.event, of, keyEvents: [...others, mistake] };
}
