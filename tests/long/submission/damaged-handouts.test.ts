import fc from 'fast-check';
import { expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { gradesIn } from '../../example-class.ts';
import { hasGo } from '../../go/has-go.ts';
import { COURSE, kvFile } from '../../go/small-handout.ts';

const SOLUTION = kvFile([], 'func Get() string { return help() }', 'func help() string { return "right" }');

test.skipIf(!hasGo())('a damaged handout never costs a correct solution a point without a warning', async () => {
  const file = fc.constantFrom('kv_test.go', 'hidden_test.go');
  const withLines = (name: string, imports: string[], line: string) => ({
    [`handout/kv/${name}`]: `${COURSE[`handout/kv/${name}`].replace('import', `${imports.map((path) => `import ${path}\n`).join('')}import`)}${line}\n`,
  });
  const damages = fc.oneof(
    // A missing module.
    fc
      .tuple(file, fc.constantFrom('example.invalid/gone', 'example.edu/course/gone', 'gone'))
      .map(([name, path]) => withLines(name, [`_ "${path}"`], '')),
    // A broken test file.
    fc
      .tuple(
        file,
        fc.constantFrom('}', 'var _ int = Get()', 'var _ = absent', 'func f() int {}', 'var _ = testing.Absent'),
      )
      .map(([name, line]) => withLines(name, [], line)),
    // A name clash.
    fc
      .tuple(file, fc.constantFrom('func help() {}', 'var help = 1', 'type help struct{}'))
      .map(([name, line]) => withLines(name, [], line)),
    // A missing data file.
    fc
      .tuple(file, fc.constantFrom('data.txt', '.data', 'testdata/a'))
      .map(([name, path]) =>
        withLines(
          name,
          ['"os"'],
          `func TestData(t *testing.T) {\n\tif _, err := os.Stat("${path}"); err != nil {\n\t\tt.Fatal(err)\n\t}\n}`,
        ),
      ),
  );
  const property = fc.asyncProperty(fc.array(damages, { minLength: 1, maxLength: 2 }), async (drawn) => {
    const cwd = folderWith(Object.assign({ ...COURSE, 'subs/ann/kv/kv.go': SOLUTION }, ...drawn));
    const { exitCode, stderr } = await labs(['grade', 'subs', '--out', 'run', '--jobs', '1'], { cwd });
    if (exitCode === 2) return void expect(stderr).toContain('cannot be built, whatever students write');
    const [{ tests }] = gradesIn(cwd, 'run').submissions;
    for (const { id } of tests.filter(({ status }) => status === 'failed'))
      expect(stderr).toMatch(new RegExp(`warning: nobody in the class passes .*${id}`));
    if (tests.some(({ status }) => status === 'incomplete'))
      expect([exitCode, stderr]).toEqual([4, expect.stringContaining('warning: no verdict for ann')]);
    expect(tests.filter(({ status }) => status !== 'passed')).not.toEqual([]);
  });
  await fc.assert(property, { seed: 91, numRuns: 40 });
});
