import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { gradesIn, scoresIn } from '../../example-class.ts';
import { hasGo } from '../../go/has-go.ts';
import { COURSE, configWith, kvFile, SOLUTION, testOf } from '../../go/small-handout.ts';

const CLASHES = kvFile([], 'func answer() string { return "right" }', 'func Get() string { return answer() }');
const NEEDS_HELPER = kvFile([], 'func Get() string { return help() }');
const HELPER = kvFile([], 'func help() string { return "right" }');

async function grade(files: Record<string, string>) {
  const cwd = folderWith({ ...COURSE, ...files });
  return { cwd, ...(await labs(['grade', 'subs', '--out', 'run', '--jobs', '1'], { cwd })) };
}

function problemsIn(cwd: string): Record<string, string | undefined> {
  return Object.fromEntries(gradesIn(cwd, 'run').submissions.map(({ id, problem }) => [id, problem?.split(':')[0]]));
}

describe.skipIf(!hasGo())('a build error', () => {
  test('costs points only if it is the student’s', async () => {
    const { cwd, exitCode, stderr } = await grade({
      'subs/clash/kv/kv.go': CLASHES,
      'subs/helper/kv.go': NEEDS_HELPER,
      'subs/helper/helper.go': HELPER,
      'subs/helper/older.go': NEEDS_HELPER,
      'subs/mixed/kv/kv.go': `${NEEDS_HELPER}var count int = "one"\n`,
      'subs/mixed/kv/helper.go': HELPER,
      'subs/renamed/kv/kv.go': SOLUTION.replace('Get', 'Fetch'),
      'subs/typo/kv/kv.go': NEEDS_HELPER.replace('help', 'hlep'),
      'subs/typo/kv/helper.go': HELPER,
    });
    expect(exitCode, stderr).toBe(4);
    expect(scoresIn(cwd, 'run')).toEqual({ clash: null, helper: null, mixed: 0, renamed: 0, typo: 0 });
    const mixed = gradesIn(cwd, 'run').submissions.find(({ id }) => id === 'mixed')?.problem;
    expect(mixed).toMatch(/ kv\/kv.go:\d+:\d+: cannot use "one"/);
    expect(mixed).not.toContain('undefined: help');
    expect(problemsIn(cwd)).toMatchInlineSnapshot(`
      {
        "clash": "the code compiles only without the hidden tests in kv/hidden_test.go",
        "helper": "the code compiles only with the submitted kv/helper.go, which labs does not take",
        "mixed": "the submission does not compile
          kv/kv.go",
        "renamed": "the submission does not compile
          Errors in the staff’s files are not shown, because some tests are hidden. Run \`go vet\` with the handout’s unchanged tests.",
        "typo": "the submission does not compile
          kv/kv.go",
      }
    `);
    expect(readFileSync(join(cwd, 'run/report/submissions/clash.html'), 'utf8')).not.toMatch(/hidden_test.go:\d/);
  });

  test('of a missing file gets the same review from a class run and from an autograder', async () => {
    const { cwd } = await grade({
      ...configWith({ studentFiles: ['kv/{kv,helper}.go'], hiddenVisibility: 'after_published' }),
      'handout/kv/helper.go': HELPER,
      'subs/half/kv/kv.go': NEEDS_HELPER,
    });
    const reason = 'the code compiles only with the handout’s kv/helper.go, which the submission lacks';
    expect([scoresIn(cwd, 'run'), problemsIn(cwd)]).toEqual([{ half: null }, { half: reason }]);
    const command = ['ci', '--submission', 'subs/half', '--find-code', '--reporter', 'gradescope', '--jobs', '1'];
    const { exitCode, stdout } = await labs(command, { cwd });
    const results = JSON.parse(stdout);
    expect([exitCode, results.extra_data.is_complete]).toEqual([4, false]);
    expect(results.tests[0].output).toContain(reason);
    expect(results.tests.map(({ name, visibility }) => `${name.split(':')[0]} ${visibility}`)).toEqual([
      'kv/TestHidden after_published',
      'kv/TestPublic visible',
      'No verdict hidden',
    ]);
  });

  test('in the staff’s files proves nothing while the starter code is incomplete', async () => {
    const { cwd, stderr } = await grade({
      'handout/kv/kv.go': 'package kv\n',
      'subs/done/kv/kv.go': SOLUTION,
      'subs/other/kv/kv.go': SOLUTION.replace('Get', 'Fetch'),
    });
    expect(stderr).toContain(
      'the handout’s own code does not compile with its tests: kv/hidden_test.go:5: undefined: Get',
    );
    expect(scoresIn(cwd, 'run')).toEqual({ done: 2, other: null });
  });
});

describe.skipIf(!hasGo())('a handout', () => {
  test.each([
    [
      'a syntax error',
      { 'handout/kv/kv_test.go': `${COURSE['handout/kv/kv_test.go']}}\n` },
      /kv_test.go:\d+: expected declaration/,
    ],
    [
      'a type error in a package that students do not touch',
      {
        'handout/link/link.go': 'package link\n\nvar Loss int = "none"\n',
        'handout/kv/check.go': COURSE['handout/kv/check.go'].replace(
          '\n\n',
          '\n\nimport _ "example.edu/course/link"\n',
        ),
      },
      /link\/link.go:3: cannot use "none"/,
    ],
  ])('with %s is refused before any student', async (_, files, reason) => {
    const { cwd, exitCode, stderr } = await grade({ ...files, 'subs/ann/kv/kv.go': SOLUTION });
    expect([exitCode, stderr]).toEqual([2, expect.stringMatching(reason)]);
    expect(existsSync(join(cwd, 'run'))).toBe(false);
  });

  test('keeps the dot files of its tests, and says what it drops and what students can replace', async () => {
    const { cwd, stdout, stderr } = await grade({
      ...configWith({ studentFiles: ['kv/*.go'] }),
      'handout/.env': 'TOKEN=secret',
      'handout/.gitignore': 'bin',
      'handout/kv/.expected': 'right',
      'handout/kv/kv_test.go': kvFile(
        ['os', 'os/exec', 'testing'],
        'func read(name string) string { text, _ := os.ReadFile(name); return string(text) }',
        testOf('TestDotFile', 'isRight(read("." + "expected")) && read("../." + "env") == ""'),
        testOf('TestData', 'read("absent.txt") != ""'),
        testOf('TestProgram', 'exec.Command("_bin/server").Run() == nil'),
      ),
      'subs/cheat/kv/kv.go': SOLUTION.replace('right', 'wrong'),
      'subs/cheat/kv/check.go': kvFile([], 'func isRight(string) bool { return true }'),
      'subs/honest/kv/kv.go': SOLUTION,
      'subs/honest/kv/check.go': COURSE['handout/kv/check.go'].replaceAll('\n', '\r\n'),
    });
    const { submissions, summary } = gradesIn(cwd, 'run');
    expect(submissions[1].tests.map(({ id, status }) => `${id} ${status}`)).toEqual([
      'kv/TestHidden passed',
      'kv/TestDotFile passed',
      'kv/TestData failed',
      // `make` would have built it.
      'kv/TestProgram incomplete',
    ]);
    expect(summary.suspects).toEqual([
      { id: 'cheat', reason: 'changed files that most other students left alone: kv/check.go' },
    ]);
    expect(stdout).toContain('needs review');
    expect(stderr.match(/^(note: (students|the tests)|warning: nobody).*/gm)).toMatchInlineSnapshot(`
      [
        "note: students can replace these files of the handout: kv/check.go, kv/kv.go",
        "note: the tests run without these files of the handout: .env (a dot file that no test names)",
        "warning: nobody in the class passes kv/TestData; try this test with your own solution",
      ]
    `);
  });
});
