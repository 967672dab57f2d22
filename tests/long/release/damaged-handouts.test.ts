import { expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { gradesIn } from '../../example-class.ts';
import { hasGo } from '../../go/has-go.ts';
import { COURSE, kvFile } from '../../go/small-handout.ts';

const SOLUTION = kvFile([], 'func Get() string { return help() }', 'func help() string { return "right" }');

/** The imports and the line that are added to a test file. */
type Damage = [imports: string[], line: string];

const missingModule = (path: string): Damage => [[`_ "${path}"`], ''];
const added = (line: string): Damage => [[], line];
const missingData = (path: string): Damage => [
  ['"os"'],
  `func TestData(t *testing.T) { if _, err := os.Stat("${path}"); err != nil { t.Fatal(err) } }`,
];

/** Each kind of damage comes up in the public file, in the hidden one, and together with another kind. */
const HANDOUTS: Record<string, Damage>[] = [
  { kv: missingModule('example.invalid/gone') },
  { hidden: missingModule('example.edu/course/gone') },
  { hidden: missingModule('gone') },
  { kv: added('}') },
  { kv: added('var _ = absent') },
  { hidden: added('var _ int = Get()') },
  { hidden: added('func f() int {}') },
  { hidden: added('var _ = testing.Absent') },
  // The solution has this name, too.
  { kv: added('func help() {}') },
  { hidden: added('var help = 1') },
  { kv: missingData('data.txt') },
  { hidden: missingData('.data') },
  { kv: missingData('testdata/a'), hidden: added('type help struct{}') },
  { kv: added('var _ = absent'), hidden: missingModule('example.invalid/gone') },
];

function damagedFile(name: string, [imports, line]: Damage): [path: string, text: string] {
  const path = `handout/kv/${name}_test.go`;
  const head = imports.map((each) => `import ${each}\n`).join('');
  return [path, `${COURSE[path].replace('import', `${head}import`)}${line}\n`];
}

test.skipIf(!hasGo()).each(HANDOUTS)(
  'a damaged handout costs a correct solution no point without a warning: %j',
  async (damages) => {
    const files = Object.entries(damages).map(([name, damage]) => damagedFile(name, damage));
    const cwd = folderWith({ ...COURSE, 'subs/ann/kv/kv.go': SOLUTION, ...Object.fromEntries(files) });
    const { exitCode, stderr } = await labs(['grade', 'subs', '--out', 'run', '--jobs', '1'], { cwd });
    if (exitCode === 2) return void expect(stderr).toContain('cannot be built, whatever students write');
    const [{ tests }] = gradesIn(cwd, 'run').submissions;
    for (const { id } of tests.filter(({ status }) => status === 'failed'))
      expect(stderr).toMatch(new RegExp(`warning: nobody in the class passes .*${id}`));
    if (tests.some(({ status }) => status === 'incomplete'))
      expect([exitCode, stderr]).toEqual([4, expect.stringContaining('warning: no verdict for ann')]);
    expect(tests.filter(({ status }) => status !== 'passed')).not.toEqual([]);
  },
);
