import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { packagePath } from '../src/base/package-path.ts';
import { readClassDocument } from '../src/class/grades/read-class-document.ts';
import { findIsolation } from '../src/runner/execution/isolation.ts';
import { buggyMembers } from './class.ts';
import { labs } from './cli/in-process.ts';
import { type CliRun, folderWith } from './cli/labs.ts';
import { type Files, writeFiles } from './hand-ins.ts';

export const HAS_SANDBOX =
  findIsolation({ limits: { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 }, isStrict: false }).missing.length === 0;

/** The files of a Raft. */
function raftIn(folder: string): Files {
  const paths = [
    join(folder, 'raft.ts'),
    ...readdirSync(join(folder, 'raft')).map((name) => join(folder, 'raft', name)),
  ];
  return Object.fromEntries(paths.map((path) => [relative(folder, path), readFileSync(path)]));
}

const REFERENCE = packagePath('reference', 'labs');
const buggy = folderWith({});
buggyMembers(REFERENCE, ['2A'])
  .find(({ id }) => id.startsWith('bug-R01'))
  ?.write(buggy);

/** These Rafts earn 4 and 2 of the 4 points of {@link CONFIG}. */
export const GOOD = raftIn(REFERENCE);
export const BUGGY = raftIn(buggy);

/** Summer time ends in the night after the deadline. */
export const CONFIG = {
  version: 1,
  seeds: 1,
  parts: { '2A': { points: 4, tests: { '2A/initial-election': 2, '2A/two-candidates': 2 } } },
  grade: {
    parts: ['2A'],
    latePolicy: { deadline: '2026-10-31T23:59:00-04:00', timeZone: 'America/New_York', penaltyPerDay: 0.25 },
  },
};

/** The folder of a teaching assistant. */
export class Desk {
  readonly folder: string;

  constructor(files: Files, folder = folderWith({ 'grading.config.json': JSON.stringify(CONFIG) })) {
    this.folder = writeFiles(folder, files);
  }

  /** Runs a command whose words are separated by blanks. */
  labs(command: string): Promise<CliRun> {
    const jobs = /^(grade|regrade|verify)/.test(command) ? ['--jobs', '1'] : [];
    return labs([...command.split(' '), ...jobs], {
      cwd: this.folder,
      env: { LABS_COURSE_SECRET: '0123456789abcdef'.repeat(2) },
    });
  }

  /** Id → score, or the status of a student without one. */
  scores(run = 'run'): Record<string, number | string> {
    const { submissions } = readClassDocument(join(this.folder, run));
    return Object.fromEntries(submissions.map(({ id, score, status }) => [id, score ?? status]));
  }

  read(path: string): string {
    return readFileSync(join(this.folder, path), 'utf8');
  }
}
