import type { RecordDigest } from '../../base/digest.ts';
import { EVENT, type NodeEvent } from '../nodes/protocol.ts';

/** One event of a run and the node's answer. */
export interface TraceEntry {
  /** 1-based number of the event in the run. */
  event: number;
  atMs: number;
  /** Node id. */
  node: number;
  told: NodeEvent;
  /** The effects' text. */
  effects: string;
  /** The notes' text, which is no part of the digest. */
  notes: string;
}

/** Adds an event and its effects to the digest of a trace, which is the run's identity. */
export function digestStep(digest: RecordDigest, atMs: number, node: number, told: NodeEvent, effects: string): void {
  // Only the texts of a call are new: a message is its sender's effect already.
  const operand = told.kind === EVENT.call ? `${told.method} ${told.json}` : '';
  digest.number(atMs);
  digest.number(node);
  digest.number(told.kind);
  digest.number(told.id);
  digest.number(told.detail);
  digest.number(operand.length);
  digest.number(effects.length);
  if (operand !== '') digest.text(operand);
  digest.text(effects);
}
