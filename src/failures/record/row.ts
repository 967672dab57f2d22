import { showNumber } from '../../base/show-number.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';

/**
 * Something that happened at an event. Every finder returns these, and a view puts the subject, the time and the place around
 * the text. It is plain data, because the script of a run's page reads it, too.
 */
export interface Row {
  event: number;
  /** The node that has done it. Null for what the test has done, such as a fault. */
  node: number | null;
  /** A clause without its subject: `votes for server 0 in term 2`. */
  text: string;
  /** The subject, if that is not just the node: its group, or a client that is no node. */
  who?: string;
  /** The nodes that have made the same change after it. */
  laterNodes?: readonly number[];
  /** Present for what is no step, such as a fault. It has happened at this time, after `event`. */
  atMs?: number;
  topic?: Topic | undefined;
  /** The site of the statement that has made a change. */
  site?: number | undefined;
  /** The line that has done it, and the lines from which that was called. */
  place?: Place | undefined;
  callers?: readonly Place[];
  /** True if the text of a change has more than the variable and its values. */
  hasVerb?: boolean;
  /** True if something is taken back: an entry or a file is removed or replaced, or a number falls. Correct code does that, too. */
  isLoss?: boolean;
  /** True for the few rows of a history that every report shows. */
  isInShort?: boolean;
}

/** A part of a step that several finders may tell: its one applied entry, its file operation, or its request. */
export type Topic = 'apply' | 'file' | 'request';

/** A line, with the path of its file in the submission. */
type Place = { file: string; line: number };

/** A row about the step of an event. */
export function rowAt(run: RecordedRun, event: number, text: string): Row {
  return { event, node: run.step(event)?.node ?? null, text };
}

export function nodesOf({ node, laterNodes = [] }: Row): number[] {
  return node === null ? [] : [node, ...laterNodes];
}

/** Empty for a fault. */
export function whoOf(run: RecordedRun, { node, who }: Row): string {
  return who ?? (node === null ? '' : run.name(node));
}

export function sentenceOf(run: RecordedRun, row: Row): string {
  return `${whoOf(run, row)} ${row.text}`.trimStart();
}

export function msAt(run: RecordedRun, event: number): number {
  return event === Number.POSITIVE_INFINITY ? run.record.endMs : (run.record.steps[run.positionAt(event)]?.atMs ?? 0);
}

export function timeOf(run: RecordedRun, event: number): string {
  return `${showNumber(msAt(run, event), 0)} ms`;
}
