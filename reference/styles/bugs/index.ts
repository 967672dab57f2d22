import { ELECTION_BUGS } from './election.ts';
import { LOG_BUGS } from './log.ts';
import { PERSISTENCE_BUGS } from './persistence.ts';
import { SERVICE_BUGS } from './services.ts';
import { SNAPSHOT_BUGS } from './snapshots.ts';
import type { StyleBug } from './style-bug.ts';

export const STYLE_BUGS: readonly StyleBug[] = [
  ...ELECTION_BUGS,
  ...LOG_BUGS,
  ...PERSISTENCE_BUGS,
  ...SNAPSHOT_BUGS,
  ...SERVICE_BUGS,
];
