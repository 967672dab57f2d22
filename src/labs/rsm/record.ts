import { RSM } from '../../testkit/contract/rsm.ts';
import type { LabRecord } from '../lab-record.ts';
import { PROGRESS_MS } from './cluster.ts';
import { tests as course } from './course.ts';
import { RSM_ENTRY } from './entry.ts';
import { tests as extra } from './extra.ts';
import * as limits from './limits.ts';
import { rsmSearch } from './search.ts';
import { tests as snapshotsCourse } from './snapshots/course.ts';
import { tests as snapshotsExtra } from './snapshots/extra.ts';

export const rsm: LabRecord = {
  entries: [RSM_ENTRY],
  contract: RSM,
  parts: [{ name: 'rsm', title: 'Replicated state machine', seeds: 3 }],
  tests: [course, extra, snapshotsCourse, snapshotsExtra],
  searches: [rsmSearch],
  limits: () => ({ ...limits, PROGRESS_MS }),
  lemmas: async () => (await import('./lemmas/lemmas.ts')).lemmas,
};
