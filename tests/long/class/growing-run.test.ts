import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { BUGGY, CONFIG, Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';
import { hasGo } from '../../go/has-go.ts';

describe.skipIf(!HAS_SANDBOX)('a run only grows', () => {
  const desk = new Desk({
    'class/ann_1_9001_lab.zip': BUGGY,
    'class/bob_LATE_2_9002_lab.zip': BUGGY,
    'class/cy_3_9003_lab.zip': 'torn',
    'mended.zip': GOOD,
    'again/ann_LATE_1_9004_lab.zip': GOOD,
    'other/di.zip': GOOD,
    'roster.csv':
      'id,name,path,submitted_at\n1,Ann Lee,,2026-10-31 12:00\n2,Bob Berg,,2026-11-08 12:00\n3,Cy Ott,mended.zip,',
    'time.csv': 'name,submitted_at\nAnn Lee,2026-11-01 12:00',
    'extensions.csv': 'id,days\n2.0,9',
    'lenient.json': JSON.stringify({ ...CONFIG, grade: {} }),
    'doubled.json': JSON.stringify({
      ...CONFIG,
      parts: { '2A': { points: 8, tests: { '2A/initial-election': 4, '2A/two-candidates': 4 } } },
    }),
  });
  const after = async (args: string) => {
    const { exitCode, stderr } = await desk.labs(`grade ${args} --out run`);
    expect([0, 4], stderr).toContain(exitCode);
    return desk.scores();
  };

  test('extensions, times and paths stay when their files are left out', async () => {
    expect(await after('class --roster roster.csv --extensions extensions.csv')).toEqual({ 1: 2, 2: 2, 3: 4 });
    expect(await after('class')).toEqual({ 1: 2, 2: 2, 3: 4 });
  });

  test('new work needs a time of its own, and an old download or roster does not undo it', async () => {
    expect(await after('again --roster roster.csv')).toEqual({ 1: 'incomplete', 2: 2, 3: 4 });
    expect(await after('--roster time.csv')).toEqual({ 1: 3, 2: 2, 3: 4 });
    expect(await after('class --roster roster.csv')).toEqual({ 1: 3, 2: 2, 3: 4 });
  });

  test('one command leads from a name to the run that cost the points', async () => {
    const { exitCode, stdout } = await desk.labs('verify run --student bob.berg');
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/^2 \(Bob Berg\): 2 of 4\n.*\(extended\).*1 run gives the same digest again/s);
    const replay = await desk.labs(/labs (replay .*)/.exec(stdout)?.[1] ?? '');
    expect(replay.stdout).toContain('voted for two candidates');
  });

  test('other points are counted without grading', async () => {
    const { stderr } = await desk.labs('regrade run --recount --config doubled.json --out doubled');
    expect(stderr).toContain('4 runs to grade; 4 are in its journal already');
    expect(desk.scores('doubled')).toEqual({ 1: 6, 2: 4, 3: 8 });
  });

  test('a run folder is not taken for submissions, and a lost late policy is named', async () => {
    expect((await desk.labs('grade run')).stderr).toContain('labs grade --out run');
    const { stderr } = await desk.labs('regrade run --recount --config lenient.json --out lenient');
    expect(stderr).toContain('lenient.json has none, so there is no late penalty now');
  });

  test('a student leaves only by name, and two halves are joined', async () => {
    expect(await after('--forget 3')).toEqual({ 1: 3, 2: 2 });
    expect((await desk.labs('grade other --out half')).stderr).toContain('no roster has their submitted_at: di');
    expect((await desk.labs('merge-reports run half --out whole')).exitCode).toBe(0);
    expect(desk.scores('whole')).toEqual({ 1: 3, 2: 2, di: 4 });
  });
});

test.skipIf(!HAS_SANDBOX || !hasGo())(
  'Go files without folders are graded, and a hand-out of another year gets no zero',
  async () => {
    const raft = packagePath('reference', 'go', 'src', 'raft');
    const of2026 = { 'src/go.mod': 'module 6.5840\n', 'src/raft1/raft.go': 'package raft\n' };
    const desk = new Desk({
      'loose/ann.zip': Object.fromEntries(readdirSync(raft).map((name) => [name, readFileSync(join(raft, name))])),
      'new/bob.zip': of2026,
      'plain.json': '{ "version": 1, "seeds": 1 }',
    });
    await desk.labs('grade loose --out run');
    expect(desk.scores()).toEqual({ ann: 4 });
    await desk.labs('grade new --config plain.json --parts 3A --course 2022 --out wrong');
    expect(desk.scores('wrong')).toEqual({ bob: 'incomplete' });
    // The last of many shards has nothing to run.
    await desk.labs('grade new --config plain.json --parts 3D --out found --shard 999/999');
    expect(JSON.parse(desk.read('found/run.json')).spec.courseId).toBe('2026');
  },
);
