import type { LabRecord } from '../lab-record.ts';
import { EXIT_MS, JOB_MS } from './cluster.ts';
import { MAPREDUCE } from './contract.ts';
import { tests as course } from './course.ts';
import { jobLimitMs } from './course-tester.ts';
import { MAPREDUCE_ENTRY } from './entry.ts';
import { tests as extra } from './extra.ts';
import * as limits from './limits.ts';
import { MAPREDUCE_OFFER } from './offer.ts';
import { MAPREDUCE_SEARCH } from './search/search.ts';
import { TASK_TIMEOUT_MS } from './task-log.ts';

export const mapreduce: LabRecord = {
  entries: [MAPREDUCE_ENTRY],
  contract: MAPREDUCE,
  parts: [{ name: 'mapreduce', title: 'MapReduce', seeds: 3 }],
  tests: [course, extra],
  scenarios: { mapreduce: MAPREDUCE_OFFER },
  searches: [MAPREDUCE_SEARCH],
  limits: (year) => ({ ...limits, TASK_TIMEOUT_MS, EXIT_MS, JOB_MS, FAULTLESS_JOB_MS: jobLimitMs(year) }),
  lemmas: async () => (await import('./lemmas/lemmas.ts')).lemmas,
};
