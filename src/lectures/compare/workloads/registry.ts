import type { Workload } from '../workload.ts';
import { bank } from './bank.ts';
import { configuration } from './configuration.ts';
import { counters } from './counters.ts';
import { jobs } from './jobs.ts';
import { readHeavy, readOnly, writeHeavy } from './key-value.ts';
import { names } from './names.ts';
import { pairs } from './pairs.ts';
import { photos } from './photos.ts';
import { projects } from './projects.ts';
import { records } from './records.ts';

/** All workloads, one per line. */
export const WORKLOADS: readonly Workload[] = [
  readHeavy,
  writeHeavy,
  readOnly,
  counters,
  configuration,
  bank,
  pairs,
  photos,
  records,
  projects,
  names,
  jobs,
];
