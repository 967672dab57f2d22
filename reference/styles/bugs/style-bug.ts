import type { SourcePatch } from '../../../src/runner/submission/source-patch.ts';

/** The Rafts of `reference/styles`. The style `services` runs on each of them. */
export const RAFT_STYLES = ['heartbeats', 'event-loop'] as const;

export type RaftStyle = (typeof RAFT_STYLES)[number];

/** The bug that a further check names, with its patches for each style in which it can occur. */
export interface StyleBug extends Partial<Record<RaftStyle, readonly SourcePatch[]>> {
  /** The name of the test that must fail. */
  readonly test: string;
  readonly bug: string;
}

/** Makes patches of a Go file below `src`. */
export function inFile(file: string): (find: string, replace: string) => SourcePatch {
  return (find, replace) => ({ file: `src/${file}.go`, find, replace });
}

export const [raft, vote, beat, image] = [
  inFile('raft1/raft'),
  inFile('raft1/vote'),
  inFile('raft1/beat'),
  inFile('raft1/image'),
];

export const [election, replication, snapshot] = [
  inFile('raft1/election'),
  inFile('raft1/replication'),
  inFile('raft1/snapshot'),
];
