import { execFileSync, spawn } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import type { ClassDocument, SubmissionGrade } from '../../../src/class/grades/class-document.ts';
import { findIsolation } from '../../../src/runner/execution/isolation.ts';
import {
  brokenMembers,
  buggyMembers,
  type ClassMember,
  correctMembers,
  hostileMembers,
  misjudged,
  writeClass,
} from '../../class.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, withoutNotes } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

const REFERENCE = packagePath('reference', 'labs');
const LIMITS = { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 };
const HAS_SANDBOX = findIsolation({ limits: LIMITS, isStrict: false }).missing.length === 0;
const TESTS = ['2A/initial-election', '2A/two-candidates'];

const named = (members: readonly ClassMember[], ...ids: string[]) => members.filter(({ id }) => ids.includes(id));
const MEMBERS: readonly ClassMember[] = [
  ...correctMembers(REFERENCE, 1),
  ...buggyMembers(REFERENCE, ['2A']).filter(({ id }) => id.startsWith('bug-R01')),
  ...named(brokenMembers(), 'syntax-error', 'throws-at-load', 'no-module'),
  ...named(hostileMembers(), 'endless-loop', 'process-exit', 'forged-report'),
];

/** A TA's folder with a class, and a config with two tests of 2A. */
function workplace(grade: object = {}): string {
  const config = {
    version: 1,
    seeds: 1,
    parts: { '2A': { points: 3, tests: { [TESTS[0] as string]: 2, [TESTS[1] as string]: 1 } } },
    grade: { parts: ['2A'], limits: LIMITS, ...grade },
  };
  const folder = folderWith({ 'grading.config.json': JSON.stringify(config) });
  writeClass(MEMBERS, join(folder, 'class'));
  return folder;
}

function read(folder: string, ...path: string[]): string {
  return readFileSync(join(folder, ...path), 'utf8');
}

function grades(folder: string, run = 'run'): ClassDocument {
  return JSON.parse(read(folder, run, 'grades.json'));
}

function gradeOf(document: ClassDocument, id: string): SubmissionGrade {
  return document.submissions.find((grade) => grade.id === id) as SubmissionGrade;
}

/** The contents of all files in a folder, as one text. */
function everythingIn(folder: string, except: readonly string[]): string {
  return readdirSync(folder)
    .filter((name) => !except.includes(name) && statSync(join(folder, name)).isFile())
    .map((name) => read(folder, name))
    .join('\n');
}

describe.skipIf(!HAS_SANDBOX)('labs grade', () => {
  const home = workplace();
  const grade = (...args: string[]) => labs(['grade', 'class', '--out', 'run', ...args], { cwd: home });

  beforeAll(async () => {
    expect((await grade()).exitCode).toBe(0);
  });

  it('has the right verdict for correct, buggy, broken and hostile submissions', () => {
    const document = grades(home);
    const wrong = MEMBERS.flatMap((member) => {
      const found = gradeOf(document, member.id);
      const runs = found.report.parts.flatMap(({ tests }) => tests);
      const isBug = member.expected.kind === 'fails' && !TESTS.includes(member.expected.test);
      const problem = isBug ? undefined : misjudged(member, { ...found, runs });
      return problem === undefined ? [] : [`${member.id}: ${problem}`];
    });
    expect(wrong).toEqual([]);
    expect(document.summary).toMatchObject({ submissions: 8, graded: 8, incomplete: 0, missing: 0 });
    expect(gradeOf(document, 'bug-R01-vote-twice')).toMatchObject({ earned: 2, score: 2, points: 3 });
  });

  it('says where a broken submission is broken, and not where it lay', () => {
    const { problem } = gradeOf(grades(home), 'throws-at-load');
    expect(problem).toMatchInlineSnapshot(`
      "loading the submission's module for 'raft' failed: TypeError: Cannot set properties of null (setting 'y')
          at raft.ts:2:3"
    `);
    expect(read(home, 'run', 'grades.json')).not.toContain(home);
  });

  it('runs a failure twice, a pass once, and keeps both in the journal', () => {
    const records = read(home, 'run', 'journal.jsonl')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).record)
      .filter(({ type }) => type === 'unit');
    const runs = (status: string) => records.filter(({ run }) => (run.status === 'passed') === (status === 'passed'));
    expect(runs('passed').length).toBe(new Set(runs('passed').map(({ key }) => key)).size);
    expect(runs('failed').length).toBe(2 * new Set(runs('failed').map(({ key }) => key)).size);
  });

  it('gives the same bytes when it is killed again and again, and loses nothing', async () => {
    const other = workplace();
    for (let kill = 0; kill < 6; kill++) {
      const wasKilled = await killed(other, 400 + ((kill * 700) % 1_300));
      // The run ended before the kill. Add the fragment that a death in the middle of a line leaves.
      if (!wasKilled) appendFileSync(join(other, 'run', 'journal.jsonl'), '{"seq":');
    }
    const end = await labs(['grade', 'class', '--out', 'run'], { cwd: other });
    expect(end.exitCode).toBe(0);
    expect(read(other, 'run', 'grades.json')).toBe(read(home, 'run', 'grades.json'));
    expect(read(other, 'run', 'grades.csv')).toBe(read(home, 'run', 'grades.csv'));
  });

  it('has grades and pages after Ctrl-C, and the same ones in the end as a run without', async () => {
    const other = workplace();
    const { exitCode, stderr } = await interrupted(other);
    expect(exitCode).toBe(130);
    expect(stderr).toMatch(
      /interrupted: \d of 8 submissions are graded\nthe results so far: run\/grades\.json, grades\.csv, report\/index\.html\nthe same command resumes the run\n$/,
    );
    const { submissions, summary } = grades(other);
    expect(summary.incomplete).toBeGreaterThan(0);
    for (const { status, score } of submissions) expect(score === null).toBe(status === 'incomplete');
    expect(read(other, 'run', 'report', 'index.html')).toContain('Not all tests have run yet');
    const verified = await labs(['verify', 'run', '--cells', '0'], { cwd: other });
    expect(verified.stdout).toMatch(/✓ grades .* match the journal\n +the run has not finished yet\n/);
    expect((await labs(['grade', 'class', '--out', 'run'], { cwd: other })).exitCode).toBe(0);
    for (const name of ['grades.json', 'grades.csv', 'report/index.html']) {
      expect(read(other, 'run', name)).toBe(read(home, 'run', name));
    }
  });

  it('has nothing to do the second time', async () => {
    const before = read(home, 'run', 'grades.json');
    const { exitCode, stderr } = await grade();
    expect({ exitCode, stderr: withoutNotes(stderr) }).toMatchInlineSnapshot(`
      {
        "exitCode": 0,
        "stderr": "grading into run: 16 runs to grade; 16 are in its journal already
      ",
      }
    `);
    expect(read(home, 'run', 'grades.json')).toBe(before);
  });

  it('refuses to mix two specifications in one folder, and says what differs', async () => {
    const config = JSON.parse(read(home, 'grading.config.json'));
    config.grade.rule = { kind: 'proportional' };
    config.grade.seeds = [1, 2];
    writeFileSync(join(home, 'other.json'), JSON.stringify(config));
    expect((await grade('--config', 'other.json')).stderr).toMatchInlineSnapshot(`
      "error: the folder run already has grading results, from different settings:
        seeds: [1], now [1,2]
        rule.kind: "all", now "proportional"
      hint:  --keep-policy continues with the earlier settings; \`labs regrade RUN --recount\` applies the new ones to everybody; --fresh starts again in a new folder
      "
    `);
  });

  it('verifies a run, and says so when a grade, the journal or the code is not what it was', async () => {
    const verify = () => labs(['verify', 'run', '--cells', '2', '--seed', '1'], { cwd: home });
    expect((await verify()).stdout).toMatchInlineSnapshot(`
      "✓ journal  35 records, hash chain intact
      ✓ spec     the journal belongs to this spec
      ✓ code     the code of 8 submissions is what was graded
      ✓ grades   grades.csv, grades.json and 9 pages match the journal
      ✓ replay   2 runs give the same digests again
      seed of the sample: 1
      "
    `);
    const [json, csv] = [read(home, 'run', 'grades.json'), read(home, 'run', 'grades.csv')];
    writeFileSync(join(home, 'run', 'grades.json'), json.replace('"score": 2', '"score": 3'));
    writeFileSync(join(home, 'run', 'grades.csv'), csv.replace('"2"', '"3"'));
    const forged = await verify();
    writeFileSync(join(home, 'run', 'grades.json'), json);
    writeFileSync(join(home, 'run', 'grades.csv'), csv);
    expect(forged.exitCode).toBe(1);
    expect(forged.stdout).toContain('✗ grades   does not match the journal: grades.csv, grades.json\n');
  });

  it('grades some again by another config into a new folder, and tells what has changed', async () => {
    const config = JSON.parse(read(home, 'grading.config.json'));
    config.parts['2A'] = { points: 4, tests: { [TESTS[0] as string]: 2, [TESTS[1] as string]: 2 } };
    writeFileSync(join(home, 'other.json'), JSON.stringify(config));
    const args = ['regrade', 'run', '--out', 'again', '--config', 'other.json', '--students', 'correct-1'];
    expect((await labs(args, { cwd: home })).exitCode).toBe(0);
    const { exitCode, stdout } = await labs(['diff', 'run', 'again'], { cwd: home });
    expect({ exitCode, stdout }).toMatchInlineSnapshot(`
      {
        "exitCode": 0,
        "stdout": "raised
        correct-1: 3 → 4
            2A/two-candidates: 1 → 2

      0 lowered, 1 raised, 7 unchanged
      ",
      }
    `);
  });

  it('grades an appeal by the stored policy beside a config that may be a student’s', async () => {
    const cwd = folderWith({ 'grading.config.json': '{"version":1,"course":"2020","seed":9}', 'raft.ts': '' });
    const regrade = (...words: string[]) => labs(['regrade', join(home, 'run'), '--out', 'appeal', ...words], { cwd });
    expect((await regrade('--only', '2A')).stderr).toContain('may be a student’s');
    expect((await regrade('--students', 'correct-1')).exitCode).toBe(0);
    expect(JSON.parse(read(cwd, 'appeal', 'run.json')).spec).toEqual(JSON.parse(read(home, 'run', 'run.json')).spec);
  });
});

describe.skipIf(!HAS_SANDBOX)('a class with names and secrets', () => {
  it('keeps held-out seeds and names out of what students see', async () => {
    // Under this rule, a failed public seed does not make the held-out ones needless.
    const home = workplace({ heldOutSeeds: 2, rule: { kind: 'proportional' } });
    writeFileSync(join(home, 'secret'), 'correct horse battery staple\n');
    writeFileSync(
      join(home, 'roster.csv'),
      'id,name,path,submitted_at\nann,Ann Lee,class/bug-R01-vote-twice,2026-10-01T00:00:00Z\nned,Ned,class/forged-report,\ncy,Cy,nowhere,\n',
    );
    const source = join(home, 'class', 'forged-report', 'raft.ts');
    writeFileSync(source, readFileSync(source, 'utf8').replace("Error('ok')", "Error('ask Ned, or ned@mit')"));
    const args = ['grade', '--roster', 'roster.csv', '--anonymous', '--out', 'run'];
    expect(await labs(args, { cwd: home })).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining('there is no course secret'),
    });
    const { exitCode } = await labs([...args, '--secret-file', 'secret'], { cwd: home });
    expect(exitCode).toBe(0);
    const document = grades(home);
    expect(document.submissions.map(({ status }) => status).sort()).toEqual(['graded', 'graded', 'missing']);
    expect(everythingIn(join(home, 'run'), ['names.private.json'])).not.toMatch(
      /\bann\b|\bned\b|\bcy\b|correct horse/i,
    );
    expect(statSync(join(home, 'run', 'names.private.json')).mode & 0o777).toBe(0o600);
    const again = ['regrade', 'run', '--out', 'again', '--secret-file', 'secret', '--where', 'score<max'];
    expect((await labs(again, { cwd: home })).exitCode).toBe(0);
    expect(everythingIn(join(home, 'again'), ['names.private.json'])).not.toMatch(/\bann\b|\bned\b|correct horse/i);
    expect(grades(home, 'again').submissions).toEqual(document.submissions);
    const { spec } = JSON.parse(read(home, 'run', 'run.json'));
    for (const seed of Object.values(spec.heldOut.seeds).flat()) {
      expect(read(home, 'run', 'grades.json')).not.toContain(String(seed));
    }
    const failing = document.submissions.flatMap(({ report }) => report.parts.flatMap(({ tests }) => tests));
    const heldOut = failing.filter((test) => test.heldOut !== undefined && test.failure !== null);
    expect(heldOut.length).toBeGreaterThan(0);
    expect(heldOut.every(({ seed, failure }) => seed === 0 && failure?.replay === '')).toBe(true);
  });

  it('grades what platforms hand over, and names in the end what it has passed over', async () => {
    const home = workplace();
    const hand = join(home, 'hand-in');
    mkdirSync(join(hand, 'linked'), { recursive: true });
    symlinkSync(join(home, 'class', 'correct-1', 'raft.ts'), join(hand, 'linked', 'raft.ts'));
    execFileSync('tar', ['-czf', join(hand, 'packed.tar.gz'), '-C', join(home, 'class'), 'correct-1']);
    writeFileSync(join(hand, 'torn.zip'), 'PK\u0003\u0004 and no more');
    writeFileSync(join(hand, 'raring.rar'), 'Rar!');
    writeFileSync(join(hand, 'notes.txt'), 'remember the milk');
    const moodle = join(hand, 'Ann Lee_98766_assignsubmission_file_');
    mkdirSync(moodle);
    execFileSync('tar', ['-czf', join(moodle, 'lab2.tgz'), '-C', join(home, 'class'), 'correct-1']);
    writeFileSync(join(moodle, 'old.7z'), '7z');
    const { exitCode, stdout, stderr } = await labs(['grade', 'hand-in', '--course', '2022', '--out', 'run'], {
      cwd: home,
    });
    expect(exitCode).toBe(4);
    const passedOver = 'warning: ignored: hand-in/notes.txt is neither a folder nor an archive\n';
    const warnings = withoutNotes(stderr);
    expect(warnings.startsWith(passedOver) && warnings.endsWith(passedOver), stderr).toBe(true);
    expect(stdout.split('\n').filter((line) => /98766 Ann|raring/.test(line))).toMatchInlineSnapshot(`
      [
        "  98766 Ann Lee  3 of 3         2A 3/3  course 1/1  stricter 1/1  not graded: old.7z (an archive in an unsupported format: use .zip or .tar.gz)",
        "  raring         incomplete       the submission raring.rar is an archive in an unsupported format: use .zip or .tar.gz",
        "  raring: the submission raring.rar is an archive in an unsupported format: use .zip or .tar.gz",
      ]
    `);
    expect(read(home, 'run', 'report', 'index.html')).toContain('old.7z (an archive in an unsupported format');
    const document = grades(home);
    expect(gradeOf(document, 'packed').score).toBe(3);
    expect(gradeOf(document, '98766')).toMatchObject({ score: 3, student: { name: 'Ann Lee' } });
    expect(gradeOf(document, 'linked')).toMatchObject({
      score: null,
      question: 'no lab module was found, only raft.ts (a link)',
    });
    expect(gradeOf(document, 'torn').problem).toMatch(/^torn\.zip/);
  });

  it.skipIf(!hasGo())('grades Go in a folder of any name, and without its module', async () => {
    const home = workplace();
    const hand = join(home, 'hand-in');
    cpSync(packagePath('reference', 'go'), join(hand, 'gopher', 'lab2'), { recursive: true });
    cpSync(packagePath('reference', 'go', 'src', 'raft'), join(hand, 'no-module', 'raft'), { recursive: true });
    cpSync(join(home, 'class', 'correct-1'), join(hand, 'typescript'), { recursive: true });
    const { exitCode, stderr } = await labs(['grade', 'hand-in', '--out', 'run'], { cwd: home });
    expect(exitCode, stderr).toBe(0);
    expect(['gopher', 'no-module', 'typescript'].map((id) => gradeOf(grades(home), id).score)).toEqual([3, 3, 3]);
  });
});

describe.skipIf(!HAS_SANDBOX)('a class of another year', () => {
  it('is graded and verified by the tests of that year', async () => {
    const home = folderWith({
      'grading.config.json': JSON.stringify({
        version: 1,
        course: '2026',
        seeds: 1,
        parts: { '3A': { points: 1, tests: { '3A/two-candidates': 1 } } },
        grade: { parts: ['3A'], limits: LIMITS },
      }),
    });
    writeClass(correctMembers(REFERENCE, 1), join(home, 'class'));
    expect((await labs(['grade', 'class', '--out', 'run'], { cwd: home })).exitCode).toBe(0);
    expect(grades(home).submissions.map(({ score }) => score)).toEqual([1]);
    const { exitCode, stdout } = await labs(['verify', 'run', '--cells', '1'], { cwd: home });
    expect(stdout).toContain('1 run gives the same digest again');
    expect(exitCode).toBe(0);
  });
});

describe('what cannot be graded', () => {
  it('is said before anything runs', async () => {
    const home = folderWith({ 'empty/.keep': '', 'a/x/raft.ts': '', 'roster.csv': 'id\nzoe\n' });
    const messages = [];
    for (const args of [
      [],
      ['nowhere'],
      ['a', '--roster', 'roster.csv'],
      ['a', '--parts', '9Z'],
      ['a', '--secret-file', 'nowhere'],
    ]) {
      const { exitCode, stderr } = await labs(['grade', ...args, '--out', 'run'], { cwd: home });
      messages.push(`${exitCode} ${stderr}`);
    }
    expect(messages).toMatchInlineSnapshot(`
      [
        "2 error: no submissions were named
      hint:  name folders with submissions (labs grade DIR…), or a roster that has their paths (--roster FILE)
      ",
        "2 error: nowhere does not exist
      hint:  give \`labs grade\` the folders that contain the students’ submissions
      ",
        "2 error: no submission belongs to a student of the roster
      hint:  the ids of the roster must be the names of the submissions: the first id is 'zoe', and the submissions are x
      ",
        "2 error: there is no part '9Z' in 6.824 (2022)
      hint:  known: 1, 2A, 2B, 2C, 2D, 3A, 3B, 4A, 4B, all
      ",
        "2 error: cannot read the secret in nowhere: ENOENT: no such file or directory, open 'nowhere'
      hint:  --secret-file expects a file that holds only the secret
      ",
      ]
    `);
  });
});

/** Grades a class, and presses Ctrl-C as soon as there are grades. */
async function interrupted(home: string): Promise<{ exitCode: number | null; stderr: string }> {
  const child = spawn(process.execPath, [packagePath('bin', 'labs.js'), 'grade', 'class', '--out', 'run'], {
    cwd: home,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let stderr = '';
  child.stderr.setEncoding('utf8').on('data', (text) => {
    stderr += text;
  });
  const watch = setInterval(() => {
    if (!existsSync(join(home, 'run', 'report', 'index.html'))) return;
    clearInterval(watch);
    child.kill('SIGINT');
  }, 20);
  return new Promise((resolve) => {
    child.on('close', (exitCode) => {
      clearInterval(watch);
      resolve({ exitCode, stderr });
    });
  });
}

/** Grades a class, and kills the process with SIGKILL after a while. False when the run ended before that. */
async function killed(home: string, afterMs: number): Promise<boolean> {
  const child = spawn(process.execPath, [packagePath('bin', 'labs.js'), 'grade', 'class', '--out', 'run'], {
    cwd: home,
    stdio: 'ignore',
    detached: true,
  });
  const timer = setTimeout(() => process.kill(-(child.pid as number), 'SIGKILL'), afterMs);
  return new Promise((resolve) => {
    child.on('exit', (_, signal) => {
      clearTimeout(timer);
      resolve(signal === 'SIGKILL');
    });
  });
}
