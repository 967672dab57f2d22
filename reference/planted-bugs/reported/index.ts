import type { Bug } from '../../../src/round/selfcheck/planted-bug.ts';
import keyValue from './key-value.json' with { type: 'json' };
import mapreduce from './mapreduce.json' with { type: 'json' };
import raft from './raft.json' with { type: 'json' };
import shards from './shards.json' with { type: 'json' };
import snapshots from './snapshots.json' with { type: 'json' };

/** A bug from a public report, written again as a change of `reference/labs`. */
export interface ReportedBug extends Bug {
  readonly part: string;
  /** The address of the report. */
  readonly report: string;
  readonly harm: string;
}

export const REPORTED_BUGS: readonly ReportedBug[] = [...keyValue, ...mapreduce, ...raft, ...shards, ...snapshots];
