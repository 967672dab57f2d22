/** Which goroutines a native run holds (`src/languages/go/guest/native/node/holds.go`). */

import { createHash } from 'node:crypto';
import { shownLine } from '../../../base/shown-text.ts';
import type { Pause } from '../../../harness/nodes/hold.ts';
import { fnv1a } from '../../../sdk/fnv1a.ts';

/**
 * - `pauses`: goroutines without a lock sleep, as in WebAssembly, so that replies and timeouts can arrive meanwhile.
 * - `short pauses`: the same, but too short to depose a leader, even with the paper's timeout of 150 ms.
 * - `yields`: goroutines let the others run first, also with a lock. That takes no time.
 * - `passings`: nothing is held, and each passing of one site is reported.
 * - `one pause`: the only hold is at one passing.
 * - `one time skip`: the clock jumps at that passing, and no other goroutine runs.
 * - `longer sleeps`: one pause, by which each sleep in a `_test.go` file that overlaps it is prolonged.
 */
const KINDS = ['pauses', 'short pauses', 'yields', 'passings', 'one pause', 'one time skip', 'longer sleeps'] as const;

export interface HoldPlan {
  kind: (typeof KINDS)[number];
  salt: number;
  /** The files whose goroutines may be held, relative to the module. Undefined: all. */
  files: readonly string[] | undefined;
  /** The run has only its first holds. */
  holdsMax?: number;
  /** The site whose passings are reported, or the passing to hold. */
  target?: NativeHold;
}

export interface NativeHold extends Pause {
  /** Counts the passings of all sites, in all processes. */
  passing: number;
}

/** The labs' bugs mostly need time to pass. Wrong orders of locks and channels need yields. */
const SEEDS_PER_YIELDS = 3;
/** The tests of MIT that measure time, traffic or memory, which pauses would spoil. */
const MEASURING_TEST = /^Test(Speed|Count|RPCBytes|Mem[A-Z]\w+)(\d[A-E])?$/;
/** Those that a correct Raft fails if its first leader is soon replaced. Even a short pause during the election can do that. */
const FIRST_LEADER_TEST = /^Test(InitialElection|BasicAgree|(Follower|Leader)Failure|Fail(No)?Agree)(\d[A-E])?$/;

/** Offsets in `LabsHoldPlan`, and in `holdReport`. */
const PLAN = { holdsMax: 8, target: 12, ms: 16, fileCount: 20, kind: 24, flags: 25, files: 28, end: 2_080 } as const;
const REPORT = { goroutine: 4, ms: 8, sites: 10 } as const;
/** Further files are not held. */
const FILES_MAX = 512;
const NO_LIMIT = 2 ** 32 - 1;
const SITE_CHARS_MAX = 300;

interface SeededTest {
  /** That of its package. */
  folder: string;
  name: string;
  seed: number;
}

/** The holds that a seed has in a test. @param files undefined unless the module is a handout. */
export function drawnHolds(test: SeededTest, files: HoldPlan['files'], salt = 1): HoldPlan {
  const longest = files === undefined ? 'pauses' : toleratedBy(test);
  return { kind: test.seed % SEEDS_PER_YIELDS === 0 ? 'yields' : longest, salt, files };
}

function toleratedBy({ folder, name }: SeededTest): HoldPlan['kind'] {
  if (MEASURING_TEST.test(name) || FIRST_LEADER_TEST.test(name)) return 'yields';
  // These tests count operations, and a change of the leader may repeat one.
  return folder.endsWith('/rsm') ? 'short pauses' : 'pauses';
}

export function encodeHolds(plan: HoldPlan, seed: string, isReported: boolean): Buffer {
  const bytes = Buffer.alloc(PLAN.end);
  const { kind, salt, holdsMax = NO_LIMIT, target } = plan;
  const files = plan.files?.slice(0, FILES_MAX) ?? [];
  createHash('sha256').update(`${seed}/holds/${salt}`).digest().copy(bytes, 0, 0, PLAN.holdsMax);
  bytes.writeUInt32LE(holdsMax, PLAN.holdsMax);
  if (target !== undefined) {
    bytes.writeUInt32LE(kind === 'passings' ? fnv1a(target.hold.at) >>> 0 : target.passing, PLAN.target);
    bytes.writeUInt32LE(target.hold.ms, PLAN.ms);
  }
  bytes.writeUInt32LE(files.length, PLAN.fileCount);
  bytes.writeUInt8(1 + KINDS.indexOf(kind), PLAN.kind);
  bytes.set([isReported, plan.files === undefined].map(Number), PLAN.flags);
  for (const [at, file] of files.entries()) bytes.writeUInt32LE(fnv1a(file) >>> 0, PLAN.files + 4 * at);
  return bytes;
}

/** Undefined for a malformed report, which any code of the run can send. */
export function decodeHold(bytes: Buffer, atMs: number): NativeHold | undefined {
  if (bytes.length <= REPORT.sites) return undefined;
  const sites = bytes.toString('utf8', REPORT.sites, REPORT.sites + 2 * SITE_CHARS_MAX).split('\n', 2);
  const [at = '', after = ''] = sites.map((site) => shownLine(site, SITE_CHARS_MAX));
  const hold = { at, ms: bytes.readUInt16LE(REPORT.ms) };
  return { hold, after, atMs, passing: bytes.readUInt32LE(), goroutine: bytes.readUInt32LE(REPORT.goroutine) };
}
