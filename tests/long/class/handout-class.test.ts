import { appendFileSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { REPORT_FORMATS } from '../../../src/report/registry.ts';
import { labs } from '../../cli/labs.ts';
import {
  CORRECT,
  EXAMPLE,
  exampleClass,
  FAILS_HIDDEN,
  gradesIn,
  OF_HIDDEN_TEST,
  scoresIn,
  textsIn,
} from '../../example-class.ts';
import { hasGo } from '../../go/has-go.ts';

const QUIETLY = ['--jobs', '1', '--allow-weaker-sandbox'];
/** A key of the spec, which has nothing of these files' contents. */
const NAMES_OF_HIDDEN_FILES = /"hiddenFiles": \[[^\]]*\]/;
/** Does not compile: once in its own file, and once in the hidden one. */
const CLASHES = `${CORRECT}\nfunc TestManyClients() { ownMistake() }\n`;

describe.skipIf(!hasGo())('a class that is graded with the staff’s own tests', () => {
  test('needs only its run folder, and learns only the verdict of a hidden test', async () => {
    const cwd = exampleClass(
      {
        'two/bob/lab1/counter/counter.go': FAILS_HIDDEN,
        'two/bob/lab1/counter/hidden_test.go':
          'package counter\nimport "testing"\nfunc TestManyClients(*testing.T) {}\n',
        'two/bob/lab1/link/link.go': EXAMPLE['handout/link/link.go'].replace('< loss', '< 0'),
        'two/bob/debug.log': 'x'.repeat(21_000_000),
        'two/dan/counter.go': CLASHES,
      },
      { seeds: 1 },
    );
    const graded = await labs(['grade', 'two', '--out', 'run', ...QUIETLY], { cwd });
    expect(graded.exitCode, graded.stderr).toBe(0);
    expect(scoresIn(cwd, 'run')).toEqual({ bob: 7, dan: 0 });
    expect(gradesIn(cwd, 'run').submissions[1].problem).toMatch(/counter\/counter.go:\d+:\d+: undefined: ownMistake/);
    const revealing = Object.entries(textsIn(join(cwd, 'run'))).filter(
      ([path, text]) => !path.startsWith('code/') && OF_HIDDEN_TEST.test(text.replace(NAMES_OF_HIDDEN_FILES, '')),
    );
    expect(revealing.map(([path]) => path)).toEqual(['journal.jsonl']);
    const everything = Object.values(textsIn(join(cwd, 'run'))).join('\n');
    expect(everything).toContain('/TestManyClients</span> <span class="title">');
    expect(everything).not.toContain('<span class="title">TestManyClients');

    renameSync(join(cwd, 'handout'), join(cwd, 'elsewhere'));
    const verified = await labs(['verify', 'run', '--student', 'bob', ...QUIETLY], { cwd });
    expect(verified.exitCode, verified.stdout).toBe(0);
    expect(verified.stdout).toContain('was given out twice');

    const { version, spec } = JSON.parse(readFileSync(join(cwd, 'run', 'run.json'), 'utf8'));
    expect(version).toBe(8);
    appendFileSync(join(cwd, 'run', 'code', spec.handout.digest, 'counter', 'hidden_test.go'), '\n');
    expect((await labs(['verify', 'run', '--runs', '0'], { cwd })).stdout).toContain('the code has been changed');
  });

  test.each([
    ['fails', FAILS_HIDDEN, 'this hidden test failed'],
    ['does not compile', CLASHES, 'ownMistake'],
  ])('no report of labs ci quotes a hidden test that %s', async (_, code, told) => {
    const cwd = exampleClass({ 'upload/counter.go': code }, { seeds: 1 });
    const reports = REPORT_FORMATS.flatMap(({ name }) => ['--report', `${name}=labs-report/${name}`]);
    const { exitCode, stdout, stderr } = await labs(
      ['ci', '--verbose', '--submission', 'upload', '--find-code', '--jobs', '1', ...reports],
      {
        cwd,
        env: {
          CLASSROOM: 'c',
          ASSIGNMENT: 'a',
          SUBMISSION_TAG: 't',
          COMMIT_URL: 'c',
          RELEASE_URL: 'r',
          OWNER: 'o',
          USERNAME: 'u',
        },
      },
    );
    expect(exitCode, stderr).toBe(1);
    expect(stdout).toContain(told);
    for (const [name, text] of Object.entries({ stdout, stderr, ...textsIn(join(cwd, 'labs-report')) }))
      expect(text, name).not.toMatch(OF_HIDDEN_TEST);
  });

  test.each([
    ['--handout handout', 'labs cannot tell which files of handout students write'],
    ['--handout handout --student-files handout/counter/*.go', 'would match handout/counter/*.go'],
    ['--handout . --student-files **/*.go', 'submissions lies inside the handout'],
    ['--student-files counter/*.go', '--student-files needs a handout'],
  ])('%s is refused', async (options, message) => {
    const cwd = exampleClass({ 'grading.config.json': '{ "version": 1 }' });
    const { exitCode, stderr } = await labs(['grade', 'submissions', ...options.split(' ')], { cwd });
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});
