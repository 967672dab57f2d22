import type { LabBug } from '../../../src/selfcheck/planted-bug.ts';
import { GG01 } from './glomers/GG01-echo-of-nothing.ts';
import { GG02 } from './glomers/GG02-id-without-node.ts';
import { GG03 } from './glomers/GG03-id-from-clock.ts';
import { GG04 } from './glomers/GG04-request-sent-back.ts';
import { GG05 } from './glomers/GG05-not-passed-on.ts';
import { GG06 } from './glomers/GG06-sent-once.ts';
import { GG07 } from './glomers/GG07-gives-up.ts';
import { GG08 } from './glomers/GG08-slow-batches.ts';
import { GG09 } from './glomers/GG09-no-batches.ts';
import { GG10 } from './glomers/GG10-addition-overwritten.ts';
import { GG11 } from './glomers/GG11-poll-behind-offset.ts';
import { GG12 } from './glomers/GG12-offset-given-twice.ts';
import { GG13 } from './glomers/GG13-end-taken-for-commit.ts';
import { GG14 } from './glomers/GG14-own-write-unseen.ts';
import { GG15 } from './glomers/GG15-writes-stay-home.ts';
import { GG16 } from './glomers/GG16-first-write-stays.ts';
import { GG17 } from './glomers/GG17-stale-reads.ts';

export const GLOMERS_BUGS: readonly LabBug[] = [
  GG01,
  GG02,
  GG03,
  GG04,
  GG05,
  GG06,
  GG07,
  GG08,
  GG09,
  GG10,
  GG11,
  GG12,
  GG13,
  GG14,
  GG15,
  GG16,
  GG17,
];
