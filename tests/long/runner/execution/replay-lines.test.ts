import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { referencePath } from '../../../../src/base/reference-path.ts';
import { openProject } from '../../../../src/cli/ui/run-ui.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import type { ReportDocument } from '../../../../src/report/document.ts';
import { RunQueries } from '../../../../src/round/live/run-queries.ts';
import { Tester } from '../../../../src/round/live/tester.ts';
import { bugsOf } from '../../../../src/round/selfcheck/planted-bug.ts';
import { writePatched } from '../../../../src/runner/submission/source-patch.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';

/** With this bug, 3B/backup passes with advice. So its status shows under which policy a line has run. */
const BUG = known(
  (await bugsOf(findCourse('2022'))).find(({ id }) => id === 'R26'),
  'planted bug',
);
const PARTS = { '3B': { points: 2, tests: { '3B/backup': 2 } } };
const ONE = ['--seeds', '1', '--jobs', '1'];
const ELSEWHERE = [{ course: '2022' }, { course: '2022', strict: true, suite: 'course', race: true }];

/** A class of one, below a config. */
function workspace(config: object): string {
  const cwd = folderWith({});
  cpSync(referencePath('labs'), join(cwd, 'class', 'a b'), { recursive: true });
  writePatched(join(cwd, 'class', 'a b'), BUG.patches);
  configure(cwd, config);
  return cwd;
}

function configure(cwd: string, config: object): void {
  writeFileSync(join(cwd, 'grading.config.json'), JSON.stringify({ version: 1, submission: 'class/a b', ...config }));
}

/** The different replay lines of a text in any format, as the arguments of `labs replay`. */
function linesIn(text: string): string[][] {
  const plain = text.replaceAll(/&#39;|&#x27;/g, "'");
  const lines = plain.matchAll(/labs(?:\.js'?)? (?:replay|explain|shrink) (\S+@\w[\w.~-]*(?: (?:'.*?'|[\w./=-]+))*)/g);
  const distinct = new Set([...lines].map(([, words = '']) => words.replace(/ --(html|at) .*/, '')));
  expect(distinct.size).toBeGreaterThan(0);
  return [...distinct].map((line) => [...line.matchAll(/'(.*?)'|\S+/g)].map(([word, quoted]) => quoted ?? word));
}

function outcomeIn({ parts }: ReportDocument) {
  const { status, digest } = known(parts[0]?.tests[0], 'run');
  return { status, digest };
}

async function outcomeOf(args: readonly string[], cwd: string) {
  return outcomeIn(JSON.parse((await labs([...args, '--reporter', 'json'], { cwd })).stdout));
}

async function expectLinesToGive(outcome: object, text: string, cwd: string): Promise<void> {
  for (const line of linesIn(text)) expect([line, await outcomeOf(['replay', ...line], cwd)]).toEqual([line, outcome]);
}

function filesIn(folder: string, ending: RegExp): string {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => ending.test(name));
  return names.map((name) => readFileSync(join(folder, name), 'utf8')).join('\n');
}

describe('each replay line gives the status and the digest of its run', () => {
  test('that of test, replay, explain and their pages, with the options that were chosen', async () => {
    const cwd = workspace({ course: '2022', suite: 'course' });
    const chosen = ['--course', '2026', '--strict'];
    const outcome = await outcomeOf(['replay', '3B/backup@1', ...chosen], cwd);
    expect(outcome.status).toBe('failed');
    for (const command of [
      ['test', '3B/backup', ...ONE, '--html', 'pages', '--reporter', 'list'],
      ['replay', '3B/backup@1'],
    ]) {
      await expectLinesToGive(outcome, (await labs([...command, ...chosen], { cwd })).stdout, cwd);
    }
    await expectLinesToGive(outcome, filesIn(join(cwd, 'pages'), /html$/), cwd);
  });

  test('that of explain, for a run that passes only because it is not as strict as the config', async () => {
    const cwd = workspace({ course: '2026', strict: true });
    const run = ['3B/backup@1', '--no-strict'];
    const outcome = await outcomeOf(['replay', ...run], cwd);
    expect(outcome.status).toBe('passed');
    await expectLinesToGive(outcome, (await labs(['explain', ...run], { cwd })).stdout, cwd);
  });

  test('that of a token of another edition', async () => {
    const cwd = workspace({ course: '2022' });
    const run = ['replay', '2B/backup@1v2', '--strict'];
    const outcome = await outcomeOf(run, cwd);
    expect(outcome.status).toBe('failed');
    await expectLinesToGive(outcome, (await labs(run, { cwd })).stdout, cwd);
  });

  test('those of fuzz and shrink', async () => {
    const cwd = workspace({ course: '2022' });
    const chosen = ['--course', '2026', '--strict'];
    const search = ['fuzz', '3B/backup', '--strategies', 'plain', '--events', '1', '--jobs', '1'];
    const [found = []] = linesIn((await labs([...search, ...chosen], { cwd })).stdout);
    const { run } = JSON.parse(readFileSync(join(cwd, 'fuzz.jsonl'), 'utf8'));
    expect(await outcomeOf(['replay', ...found], cwd)).toEqual(await outcomeOf(['replay', run, ...chosen], cwd));
    const { stdout } = await labs(['shrink', ...found, '--runs', '2', '--output', 'small@1.json'], { cwd });
    const outcome = await outcomeOf(['replay', 'small@1.json', ...chosen], cwd);
    expect(outcome.status).toBe('failed');
    await expectLinesToGive(outcome, stdout, cwd);
  });

  test('that of the live page', async () => {
    const cwd = workspace({ course: '2022', strict: true });
    const options = { config: join(cwd, 'grading.config.json'), course: '2026', strict: false, editor: 'vscode' };
    const tester = new Tester(openProject(['3B/backup'], { ...options, seeds: '1' }));
    tester.isPaused = true;
    const view = await new RunQueries(tester)
      .view({ test: '3B/backup', seed: 7 }, new AbortController().signal)
      .finally(() => tester.close());
    const outcome = await outcomeOf(['replay', '3B/backup@7', '--course', '2026', '--no-strict'], cwd);
    expect([view.state, outcome.status]).toEqual(['passed', 'passed']);
    await expectLinesToGive(outcome, view.replay ?? '', cwd);
  });

  test('those of ci and its reporters, beside any config', async () => {
    const cwd = workspace({ course: '2026', strict: true });
    const formats = ['github', 'ctrf', 'tap', 'gradescope'].flatMap((name) => ['--report', `${name}=out/${name}`]);
    const { stdout } = await labs(['ci', '3B/backup', ...ONE, '--host', 'vm', '--reports', 'out', ...formats], { cwd });
    const outcome = outcomeIn(JSON.parse(readFileSync(join(cwd, 'out', 'report.json'), 'utf8')));
    expect(outcome.status).toBe('failed');
    for (const config of ELSEWHERE) {
      configure(cwd, config);
      await expectLinesToGive(outcome, stdout + filesIn(join(cwd, 'out'), /./), cwd);
    }
  });

  test('those of a grade, in its pages and from verify, beside any config', async () => {
    const cwd = workspace({ course: '2026', parts: PARTS, grade: { seeds: [1] } });
    const grade = ['grade', 'class', '--config', 'grading.config.json', '--parts', '3B'];
    await labs([...grade, '--strict', '--out', 'run', '--jobs', '1'], { cwd });
    const { stdout } = await labs(['verify', 'run', '--student', 'a b', '--jobs', '1'], { cwd });
    const outcome = await outcomeOf(['replay', '3B/backup@1', '--strict'], cwd);
    expect(outcome.status).toBe('failed');
    for (const config of ELSEWHERE) {
      configure(cwd, config);
      for (const text of [stdout, filesIn(cwd, /html$/)]) await expectLinesToGive(outcome, text, cwd);
    }
  });
});
