import type { BlockTree } from '../compare/block-tree.ts';

/** A run as a lecturer draws it: a lane for each party, and one row for each thing that happens. */
export interface Scene {
  lanes: readonly Lane[];
  rows: readonly Row[];
  /** The blocks at the end of the run, in a system with a chain. */
  chain?: BlockTree | undefined;
}

export interface Lane {
  name: string;
  /** The state at the end of the run, or before the crash, as the program's `show` gives it. */
  state: readonly string[];
  isDown: boolean;
}

export interface Row {
  /** `call` and `result`: the beginning and the end of a client's operation. `state`: a node has changed by itself, or prints a remark. */
  kind: 'call' | 'result' | 'request' | 'reply' | 'state' | 'fault' | 'note';
  text: string;
  /** Virtual time since the end of the set-up. A message has its row when it arrives, if it does. */
  atMs: number;
  /** The step in the run's record. Absent for a note and a fault. */
  event?: number;
  /** Name of the lane, for a message that of its sender. Absent for a row that concerns several lanes. */
  lane?: string;
  to?: string;
  /** Absent for a message that arrives in the usual time. */
  fate?: 'lost' | 'late' | 'a copy' | 'on its way';
  /** The lines of the receiver's state that the message has changed. */
  change?: string;
  /** This is the step that decides the question. */
  decides?: boolean;
}

/** `S1 → S2`, or the name of a single lane. */
export function partiesOf({ lane = '', to }: Row): string {
  return to === undefined ? lane : `${lane} → ${to}`;
}

/** A row's text with its fate and its effect. */
export function wordsOf({ text, fate, change }: Row): string {
  const effect = change === undefined || text.endsWith(change) ? '' : ` ⇒ ${change}`;
  return `${text}${fate === undefined ? '' : ` (${fate})`}${effect}`;
}

/** Equal for rows that look the same, whatever their time. */
export function lookOf({ kind, lane, to, text, fate, change }: Row): string {
  return JSON.stringify([kind, lane, to, text, fate, change]);
}
