import type { LabRecord } from '../lab-record.ts';
import { KVAPPEND } from './contract.ts';
import { tests as course } from './course.ts';
import { KVAPPEND_ENTRY } from './entry.ts';
import { tests as extra } from './extra.ts';
import * as limits from './limits.ts';
import { kvappendSearch } from './search.ts';

export const kvappend: LabRecord = {
  entries: [KVAPPEND_ENTRY],
  contract: KVAPPEND,
  parts: [{ name: 'kvappend', title: 'Key/value server', seeds: 2 }],
  tests: [course, extra],
  searches: [kvappendSearch],
  limits: () => limits,
};
