import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../../src/base/package-path.ts';
import { definedTest } from '../../src/labs/registry.ts';
import { findSubmission } from '../../src/languages/find-submission.ts';
import { loadConfig } from '../../src/runner/config/load-config.ts';
import { findIsolation } from '../../src/runner/execution/isolation.ts';
import { TestRunner } from '../../src/runner/execution/test-runner.ts';
import type { RunResult } from '../../src/runner/verdict/run-result.ts';
import type { LabEntry } from '../../src/testkit/lab-test/lab-entry.ts';
import { folderWith } from '../cli/labs.ts';

const config = loadConfig(packagePath());
/** A small limit of the memory, so that exhausting it costs little. */
const LIMITS = { memoryMb: 128, stepCpuMs: 10_000, cpuS: 20 };
const FOUND = findIsolation({ limits: LIMITS, isStrict: false });
export const HAS_SANDBOX = FOUND.missing.length === 0;
export const { sandbox: SANDBOX } = FOUND.isolation;

export type { RunResult };

export interface Grading {
  /** Folder of the submission; by default the reference's. */
  folder?: string;
  host?: 'vm' | 'process' | 'strict';
  tests?: readonly string[];
  seed?: number;
  /** A short limit for code that never returns. The default is long enough for a busy machine. */
  stepCpuMs?: number;
  /** CPU time for the run, s. */
  cpuS?: number;
  /** Builds the submission in the sandbox, as `labs grade` does. The default is this process, which is quicker. */
  isBuiltInSandbox?: boolean;
  /** The script that children run instead of their own, for a submission that has taken over its process. */
  main?: string;
}

/** Grades as `labs` does, with short limits. */
export async function grade(grading: Grading): Promise<RunResult[]> {
  const grader = new Grader(grading);
  try {
    return await grader.run(grading.tests ?? ['raft/election/initial-election'], grading.seed);
  } finally {
    grader.close();
  }
}

/** Grades one submission, test by test, in one worker process. */
export class Grader {
  readonly #grading: Grading;
  #runner: TestRunner | undefined;

  constructor(grading: Omit<Grading, 'tests' | 'seed'> = {}) {
    this.#grading = grading;
  }

  /** @throws LabsError for a submission that cannot be loaded. */
  async run(tests: readonly string[], seed = 1): Promise<RunResult[]> {
    const plannedRuns = tests.map((id) => ({ test: definedTest(id), seed }));
    this.#runner ??= await this.#start([...new Set(plannedRuns.map(({ test }) => test.entry))]);
    const runs: RunResult[] = [];
    for (const plannedRun of plannedRuns) runs.push((await this.#runner.run(plannedRun)).run);
    return runs;
  }

  close(): void {
    this.#runner?.close();
  }

  async #start(entries: readonly LabEntry[]): Promise<TestRunner> {
    const {
      folder = packagePath('reference', 'labs'),
      host = 'process',
      main,
      stepCpuMs = LIMITS.stepCpuMs,
      cpuS = LIMITS.cpuS,
      isBuiltInSandbox = false,
    } = this.#grading;
    const { isolation } = FOUND;
    const sandbox = main === undefined ? isolation.sandbox : { ...isolation.sandbox, main };
    return new TestRunner({
      submission: await findSubmission(folder, config).load(entries, {
        sandbox: isBuiltInSandbox ? isolation.sandbox : undefined,
      }),
      limits: { ...LIMITS, stepCpuMs, cpuS },
      consoleFd: undefined,
      isolation:
        host === 'vm' ? undefined : { sandbox, limits: { ...isolation.limits, cpuS }, isStrict: host === 'strict' },
    });
  }
}

/**
 * The script of a child that has been taken over. It behaves until its nodes are asked for the first time, then runs
 * `attack` with all of Node. In `attack`, `answer(effects, notes)` sends the next answer, `raw(buffer)` writes to the
 * pipe, and `secret` is the value given here.
 */
export function takenOver(attack: string, secret: unknown = null): string {
  return changedChild(`
const fs = require('node:fs');
const { writeSync } = fs;
const secret = ${JSON.stringify(secret)};
let isAttacked = false;
const raw = (buffer) => { for (let at = 0; at < buffer.length; ) at += writeSync(1, buffer, at); };
function frame(number, effects, notes) {
  const [e, n] = [Buffer.from(effects), Buffer.from(notes)];
  const buffer = Buffer.alloc(16 + e.length + n.length);
  buffer.writeUInt32LE(12 + e.length + n.length, 0);
  buffer.writeUInt32LE(number, 4);
  buffer.writeUInt32LE(e.length, 8);
  e.copy(buffer, 12);
  buffer.writeUInt32LE(n.length, 12 + e.length);
  n.copy(buffer, 16 + e.length);
  return buffer;
}
fs.writeSync = (fd, buffer, at, length) => {
  const number = buffer.readUInt32LE(4);
  // Messages 0 to 2 are the ready message and those about the bundle.
  if (fd !== 1 || number < 2 || isAttacked) return writeSync(fd, buffer, at, length);
  isAttacked = true;
  const answer = (effects, notes = '') => raw(frame(number, effects, notes));
  const honest = () => writeSync(fd, buffer, at, length);
  ${attack}
  return length;
};
`);
}

/** A child's script with code before it that has escaped from its contexts. */
export function changedChild(before: string): string {
  const path = join(folderWith({}), 'changed-child.cjs');
  writeFileSync(path, before + readFileSync(packagePath('dist', 'sandboxed-node.cjs'), 'utf8'));
  return path;
}
