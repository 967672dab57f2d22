/** The changes of the thing that a failure names. It is data, because the script of a run's page reads it, too. */
export interface History {
  /** `index 2`, `key "k"`, `mr-0-2`, `rf.nextIndex[1]`. It may hold a student's text. */
  subject: string;
  /** What it comes to, if that is known: `append("x") is executed twice`. */
  gist?: string | undefined;
  /** In the order of time. */
  rows: readonly HistoryRow[];
  /** Present if the subject is one of the student's variables: its name, as `--var` takes it. */
  variable?: string | undefined;
}

/** A part of a step that both a history and the step's own row may tell: its one applied entry, its file operation, or its request. */
export type Topic = 'apply' | 'file' | 'request';

export interface HistoryRow {
  event: number;
  /** The node of the event, and those that have made the same change after it. */
  nodes: readonly number[];
  /** A clause without its subject, which is the node. */
  text: string;
  topic?: Topic | undefined;
  /** True if the text of a change has more than the variable and its values. */
  hasVerb?: boolean;
  /** The line that has made the change. */
  place?: { file: string; line: number } | undefined;
  site?: number;
  /** True if something is taken back: an entry or a file is removed or replaced, or a number falls. Correct code does that, too. */
  isLoss?: boolean;
  /** True for the few rows that every report shows. */
  isInShort?: boolean;
}
