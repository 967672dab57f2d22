import { once } from 'node:events';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { openProject } from '../../../../src/cli/ui/run-ui.ts';
import type { Status } from '../../../../src/report/pages/student-data.ts';
import { readLastRun } from '../../../../src/round/last-run.ts';
import { caveatOf } from '../../../../src/round/live/caveat.ts';
import { nextSearchSlot } from '../../../../src/round/live/idle-search.ts';
import { ResultGrid } from '../../../../src/round/live/result-grid.ts';
import { RunQueries } from '../../../../src/round/live/run-queries.ts';
import { studentState } from '../../../../src/round/live/student-state.ts';
import { Tester } from '../../../../src/round/live/tester.ts';
import { unbuiltRun } from '../../../../src/runner/execution/unbuilt-run.ts';
import { EMPTY_RUN } from '../../../../src/runner/verdict/run-result.ts';
import { folderWith, IDLE_RAFT, labs, raftModule } from '../../../cli/labs.ts';
import { dataIn } from '../../../own-code/page-data.ts';
import { buggyReference, votesTwice, withPlantedBug } from '../../../scenario/search/buggy.ts';

const OPTIONS = { submission: buggyReference(), course: '2022', seeds: '2', jobs: '1', editor: 'zed' };
const PASSED = { ...EMPTY_RUN, status: 'passed', failure: null } as const;

describe('after a save', () => {
  const tester = new Tester(openProject(['2A/initial-election', '2A/two-candidates'], OPTIONS));
  const file = join(tester.project.folder, votesTwice.file);
  const correct = readFileSync(file, 'utf8');
  const broken = correct.replace(votesTwice.from, votesTwice.to);
  afterAll(() => tester.close());

  /** Saves, and waits until the page is up to date. */
  async function save(text: string): Promise<Status & { runs: string[] }> {
    const runs = new Set<string>();
    const note = () => {
      for (const { row, seed } of tester.running.keys()) runs.add(`${row.test.id.slice(3)}@${seed}`);
    };
    writeFileSync(file, text);
    tester.on('change', note).onSave(file);
    for (;;) {
      const { status } = studentState(tester, []);
      if (status.building === undefined && status.done === status.total && !status.seeksCauses)
        return { ...status, runs: [...runs] };
      await once(tester, 'change');
    }
  }

  test('one seed of each test runs before the other seeds', async () => {
    expect(await save(broken)).toMatchObject({
      runs: ['initial-election@1', 'two-candidates@1', 'initial-election@2', 'two-candidates@2'],
      next: { test: '2A/two-candidates' },
    });
  });

  test('two failed runs are one cause, with a line that opens in the editor', () => {
    const { causes } = studentState(tester, []).status;
    expect(causes.filter(({ label }) => label === 'error')).toMatchObject([
      { sentence: expect.stringMatching(/vote.* candidate/), reach: 'fails 1 test' },
    ]);
    expect(causes[0]?.lines[0]?.link).toContain(`zed://file${file}:`);
  });

  test('the run in view comes first, then what failed, then the rest', async () => {
    tester.grid.focus = { test: '2A/initial-election', seed: 2 };
    expect(await save(correct)).toMatchObject({
      runs: ['initial-election@2', 'two-candidates@1', 'two-candidates@2', 'initial-election@1'],
      next: undefined,
    });
  });

  test('a comment needs no run, and neither does an undone change', async () => {
    expect(await save(`// a comment\n${correct}`)).toMatchObject({ runs: [], change: { hasEffect: false } });
    expect(await save(broken)).toMatchObject({
      runs: [],
      change: { restored: 4 },
      next: { test: '2A/two-candidates' },
    });
  });

  test('of two quick saves, the second counts', async () => {
    writeFileSync(file, `${broken}console.log(1);`);
    tester.onSave(file);
    expect(await save(correct)).toMatchObject({ runs: [], done: 4, next: undefined });
  });

  test('questions that wait for the same build all get it', async () => {
    tester.onSave(file);
    const row = tester.grid.rows[0]!;
    const builds = await Promise.all([1, 2].map(() => tester.buildOf(row, new AbortController().signal)));
    expect(builds.map((build) => build === row.lab.build)).toEqual([true, true]);
  });

  test.each(['const = 1;', 'throw new Error("at the top");'])('the error %s leads to its line', async (line) => {
    const { problems, done } = await save(`\n${line}\n${correct}`);
    expect(done).toBe(0);
    expect(problems.flatMap(({ details }) => details.flatMap(({ link }) => link ?? []))).toContain(
      `zed://file${file}:2:7`,
    );
    expect(await save(correct)).toMatchObject({ problems: [], done: 4 });
  });

  test('a lab whose file is gone is an error', async () => {
    const entry = join(tester.project.folder, 'raft.ts');
    renameSync(entry, `${entry}.old`);
    expect((await save(correct)).problems).toMatchObject([{ message: expect.stringContaining('raft') }]);
    renameSync(`${entry}.old`, entry);
    expect(await save(correct)).toMatchObject({ problems: [], done: 4 });
  });
});

describe('the page and the terminal', () => {
  async function settled(tester: Tester) {
    tester.update();
    for (;;) {
      const state = studentState(tester, []);
      const { building, done, total, seeksCauses } = state.status;
      if (building === undefined && done === total && !seeksCauses) return state;
      await once(tester, 'change');
    }
  }

  test('have the same tallies and points, although only the page searches', async ({ onTestFinished }) => {
    const submission = buggyReference(votesTwice);
    const tester = new Tester(openProject(['2A'], { ...OPTIONS, seeds: undefined, submission }));
    onTestFinished(() => tester.close());
    const { stdout } = await labs(['test', '2A', '--course', '2022'], { cwd: submission });
    const { parts, score } = await settled(tester);
    const { tests, verdicts } = parts.find(({ id }) => id === '2A')!;
    const tallies = (text: string) => text.match(/tests: \d+ of \d+ pass/g);
    expect(tests).toContain('2A/search');
    expect(tallies(verdicts.flatMap(({ text, details }) => [text, ...details]).join('\n'))).toEqual(tallies(stdout));
    expect(tallies(stdout)).toHaveLength(2);
    expect(stdout).toContain(`${score.earned} of ${score.points} points`);
  });

  test.for([
    ['R01', '2A/two-candidates 2A/many-elections'],
    ['K03', '3A/retry-at-new-leader 3A/duplicated-requests'],
    ['C09', '4A/swarm'],
  ])('lead with the same run and the same line for the planted bug %s', async ([id, names], { onTestFinished }) => {
    const [submission, tests] = [withPlantedBug(id), names.split(' ')];
    const { stdout } = await labs(['test', ...tests, '--course', '2022', '--seeds', '1'], { cwd: submission });
    const tester = new Tester(openProject(tests, { ...OPTIONS, seeds: '1', submission }));
    onTestFinished(() => tester.close());
    const tokens = () => readLastRun(tester.project.folder)?.causes.map(({ token }) => token);
    const ofTerminal = tokens();

    const { causes } = (await settled(tester)).status;
    const [cause] = causes;
    const titles = causes.map(({ place, sentence }) => `${place} ${sentence}`);
    expect([...new Set(titles)]).toEqual(titles);
    expect(tokens()).toEqual(ofTerminal);
    const [, place] = /^ *[\w/-]*?([\w-]+\.ts:\d+)[:,]/m.exec(stdout) ?? [];
    expect(cause.lines[0]?.place, stdout).toBe(place ?? 'a line');

    const [queries, { signal }] = [new RunQueries(tester), new AbortController()];
    const { page, replay, caveat } = await queries.view(cause.plannedRun, signal);
    expect([replay, caveat]).toEqual([expect.stringContaining(ofTerminal[0]), undefined]);
    const { failure, quoted } = dataIn(await queries.page(page, signal));
    const [{ file, lines, event }] = quoted.subjects;
    expect([failure.message, `${basename(file)}:${lines[0]}`]).toEqual([cause.sentence, place]);
    expect(event).toBeGreaterThan(0);
  });

  test('shrink the same find of the search', async ({ onTestFinished }) => {
    const submission = buggyReference(votesTwice);
    await labs(['test', '2A/search', '--course', '2022', '--seeds', '1'], { cwd: submission });
    const tester = new Tester(openProject(['2A/search'], { ...OPTIONS, seeds: '1', submission }));
    onTestFinished(() => tester.close());
    const firstToken = () => readLastRun(tester.project.folder)?.causes[0]?.token;
    const ofTerminal = firstToken();
    const [cause] = (await settled(tester)).status.causes;
    expect(firstToken()).toBe(ofTerminal);
    expect(cause.plannedRun.variation?.omittedFaults).toBeDefined();
  });

  test('take no points for a seed that was added on the page', async ({ onTestFinished }) => {
    const tester = new Tester(openProject(['2A/initial-election'], { ...OPTIONS, seeds: '1' }));
    onTestFinished(() => tester.close());
    const { score } = await settled(tester);
    const row = tester.grid.find('2A/initial-election')!;
    tester.grid.addSeeds(row.test.id, 1);
    tester.grid.note(row.slots[1]!, row.lab.build!, unbuiltRun('any failure'));
    const state = studentState(tester, []);
    expect([state.score, score.earned]).toEqual([score, '2']);
    expect(state.status.causes[0]?.rows.join()).not.toMatch(/costs \d/);
  });

  test('say the same about a named part that is not begun', async ({ onTestFinished }) => {
    const submission = join(folderWith({}), 'labs');
    await labs(['init', submission, '--course', '2022']);
    const tester = new Tester(openProject(['2B'], { ...OPTIONS, submission }));
    onTestFinished(() => tester.close());
    const { parts, status } = await settled(tester);
    expect(parts.find(({ id }) => id === '2B')?.waits).toBe('not begun');
    expect(status).toMatchObject({ total: 0, causes: [], problems: [] });
    expect(status.notBegun?.notes).toEqual([expect.stringMatching(/^Lab 2B \(raft\) is not begun: start in /)]);
    expect(status.notBegun?.next[0]?.command).toMatch(/^labs help raft/);
  });
});

test('another test’s failure gets its cause while one test is stuck', async ({ onTestFinished }) => {
  const submission = folderWith({
    'raft.ts': raftModule(`while (env.peers.length === 7); return ${IDLE_RAFT};`),
    'grading.config.json': '{"version":1,"limits":{"stepCpuMs":600000,"cpuS":600}}',
  });
  const options = { ...OPTIONS, submission, config: join(submission, 'grading.config.json'), seeds: '1' };
  const tester = new Tester(openProject(['2A/many-elections', '2A/initial-election'], options));
  onTestFinished(() => tester.close());
  const status = () => studentState(tester, []).status;
  tester.update();
  while (status().causes.length === 0 || status().seeksCauses) await once(tester, 'change');
  expect([...tester.running.keys()].map(({ row }) => row.test.id)).toEqual(['2A/many-elections']);
});

test('a part waits until a test of the parts below it passes, unless the student switches it on', () => {
  const grid = new ResultGrid(openProject([], OPTIONS).plannedRuns, undefined);
  const active = () => [...new Set(grid.activeRows().map(({ part }) => part))];
  expect(active()).toEqual(['1', '2A']);
  grid.find('2A/re-election')!.slots[0]!.run = PASSED;
  grid.watch('3B', true);
  grid.watch('1', false);
  expect(active()).toEqual(['2A', '2B', '3B']);
});

test('a part that is not begun stays off until the student switches it on', () => {
  const grid = new ResultGrid(openProject([], OPTIONS).plannedRuns, undefined);
  const row = grid.find('2A/re-election')!;
  row.slots[0]!.run = PASSED;
  row.lab.notBegun = { plannedRuns: grid.find('2B/backup')!.plannedRuns, notes: [], next: [], hasStopped: true };
  expect(grid.waits().get('2B')).toBe('not begun');
  grid.watch('2B', true);
  expect(grid.waits().has('2B')).toBe(false);
});

test('a varied run that fails counts against the code only if the reference does better', async () => {
  const failed = unbuiltRun('any failure');
  expect(await caveatOf(failed, { slowness: 5 }, async () => PASSED)).toBeUndefined();
  expect(await caveatOf(failed, { slowness: 5 }, async () => failed)).toMatchObject({ isVoid: true });
  expect((await caveatOf(failed, { slowness: 5 }, async () => undefined))?.text).toMatch(/may say nothing/);
  const hung = { ...PASSED, rulings: ['hang-ends-with-faults'] };
  expect(await caveatOf(hung, { slowness: 5 }, async () => hung)).toMatchObject({ isVoid: true });
  expect(await caveatOf(hung, { slowness: 5 }, async () => PASSED)).toBeUndefined();
});

test('a folder without code and a wrong editor are refused', () => {
  expect(() => openProject([], { ...OPTIONS, submission: folderWith({}) })).toThrow(/there is no code for a lab/);
  expect(() => openProject([], { ...OPTIONS, editor: 'code -g' })).toThrow(/but got 'code -g'/);
});

test('a verdict has its tick while the search goes on', async ({ onTestFinished }) => {
  const tester = new Tester(
    openProject(['2A/two-candidates', '2A/search'], { ...OPTIONS, submission: buggyReference() }),
  );
  onTestFinished(() => tester.close());
  tester.update();
  while (studentState(tester, []).status.searched < 1) await once(tester, 'change');
  const { verdicts } = studentState(tester, []).parts.find(({ id }) => id === '2A');
  expect(verdicts).toMatchObject([{ state: 'passed' }]);
});

describe('while nothing is due', () => {
  const tester = new Tester(openProject(['2A/search'], { ...OPTIONS, submission: buggyReference() }));
  const file = join(tester.project.folder, votesTwice.file);
  afterAll(() => tester.close());

  async function until(holds) {
    while (!holds(studentState(tester, []))) await once(tester, 'change');
    return studentState(tester, []);
  }

  test('the search goes on, and counts its runs without giving them squares', async () => {
    tester.update();
    const state = await until(({ status }) => status.searched === 3);
    expect(state.status).toMatchObject({ done: 1, total: 1 });
    expect(state['test 2A/search'].seeds).toHaveLength(1);
  });

  test('the search ends after a number of runs', () => {
    const isOpen = () => nextSearchSlot(tester.grid, tester.project.config.course, false) !== undefined;
    expect(isOpen()).toBe(true);
    Object.assign(tester.grid.rows[0].search, { begun: 1_000, noted: 1_000 });
    expect(isOpen()).toBe(false);
  });

  test('a change begins the count anew, and a find gets a square', async () => {
    writeFileSync(file, readFileSync(file, 'utf8').replace(votesTwice.from, votesTwice.to));
    tester.onSave(file);
    await until(({ status }) => status.searched === 0);
    const { status } = await until((state) => state.status.next !== undefined);
    expect(status.next.test).toBe('2A/search');
    // The search goes on, and further failures of a known cause get no square.
    const later = await until((state) => state.status.searched >= 8);
    expect(later['test 2A/search'].seeds.length).toBeLessThan(4);
  });
});
