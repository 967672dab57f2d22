// Replay tokens and run folders of released versions play these scenarios. Nothing in this folder is ever changed, except
// that a test is copied here before it changes (docs/internals/add-a-lab-test.md).
import { withReleases } from '../../testkit/lab-test/edition.ts';
import type { LabTest } from '../../testkit/lab-test/lab-test.ts';
import { tests as anyFaults } from './any-faults.ts';
import { tests as edition1 } from './edition-1.ts';
import { tests as edition7 } from './edition-7.ts';
import { tests as edition8 } from './edition-8.ts';
import { EDITION_9 } from './edition-9/index.ts';
import { RAFT_10 } from './edition-10/raft/index.ts';
import { SERVICES_10 } from './edition-10/services/index.ts';
import { tests as kvappend } from './kvappend.ts';
import { tests as kvraft } from './kvraft.ts';
import { tests as kvraft1 } from './kvraft1.ts';
import { tests as kvsrv } from './kvsrv.ts';
import { tests as mapreduce } from './mapreduce.ts';
import { tests as raft } from './raft.ts';
import { tests as rsm } from './rsm.ts';
import { tests as shardctrler } from './shardctrler.ts';
import { tests as shardkv } from './shardkv.ts';
import { tests as shardkv1 } from './shardkv1.ts';

const RELEASES = [
  { files: [edition1], until: 1 },
  { files: [raft, kvraft, shardctrler, shardkv, kvappend], until: 3 },
  // Runs with holds would miss the time limits and exact counts that these tests have had since.
  { files: [mapreduce, kvsrv, rsm, kvraft1, shardkv1], until: 3, holdsUntil: 4 },
  { files: [edition7], until: 7 },
  { files: [edition8], until: 8 },
  // Holds need busy servers, and runs with holds have no short runs.
  { files: EDITION_9, until: 9, holdsUntil: 10 },
  { files: [...RAFT_10, ...SERVICES_10], until: 10 },
].flatMap(({ files, ...editions }) => files.flatMap(({ all }) => all.map((test) => ({ test, ...editions }))));

/** The test with the scenarios that it had in released versions. */
export function withReleased(test: LabTest): LabTest {
  return withReleases(
    test,
    RELEASES.filter((release) => release.test.name === test.name),
  );
}

export const RELEASED_FUZZ_TESTS: readonly LabTest[] = anyFaults.all;
