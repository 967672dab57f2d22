import type { RandomStream } from '../../src/base/random.ts';

const NAMES = ['TestA', 'TestAB', 'TestB', 'Test', 'Test_c', 'Testify', 'TestÜ'];
const CONSTRAINTS = ['', '', '', 'race', '!race', 'extra', '!extra', 'linux || darwin', 'js', 'ignore', 'go1.18'];
const PATTERNS = [
  'A',
  '^TestA$',
  'B/x',
  'A/y|B',
  '/x',
  '(A|B)/[x/]',
  'A/x/y|_c',
  'Nothing',
  'Example|Fuzz',
  '(?i)ü',
  '',
];
const FOLDERS = ['a', 'ab', 'a/b', 'nested', '_hidden', 'testdata'];
const STATEMENTS = [
  ...[
    '',
    '',
    '',
    't.Skip()',
    't.Error("red")',
    't.Parallel()',
    't.Cleanup(t.Fail)',
    't.Log("--- FAIL: TestA (0.00s)")',
  ],
  'if testing.Short() { t.Fatal("short") }',
  'print("no end of line")',
  'if t.TempDir() == "" { t.Fail() }',
];
const MAINS = ['m.Run()', 'os.Exit(m.Run())', 'm.Run(); os.Exit(3)', 'm.Run(); os.Exit(0)', 'os.Exit(0)', 'os.Exit(1)'];
/** Files with which a package does not build, or does not start. */
const FLAWS = [
  'var x int = ""',
  'func init() { panic(1) }',
  'import _ "m/absent"',
  'func (',
  'var _ = string(len(""))',
];

function drawBody(random: RandomStream, depth: number): string {
  const subtest = (name: string) => `t.Run("${name}", func(t *testing.T) { ${drawBody(random, depth + 1)} })`;
  const subtests = depth < 2 ? ['x', 'y'].filter(() => random.chance(0.6)) : [];
  return [random.pick(STATEMENTS), ...subtests.map(subtest)].join('\n');
}

function drawPackage(random: RandomStream): Record<string, string> {
  const files: Record<string, string> = { 'p.go': 'package p' };
  if (random.chance(0.15)) return { 'p.go': `package p\n${random.pick(['', ...FLAWS])}` };
  for (const [at, name] of NAMES.entries()) {
    if (random.chance(0.3)) continue;
    const head = `${random.pick(CONSTRAINTS).replace(/.+/, '//go:build $&\n\n')}package p${random.pick(['', '_test'])}`;
    files[`f${at}${random.pick(['', '', '', '_linux', '_windows'])}_test.go`] =
      `${head}\nimport "testing"\nfunc ${name}(t *testing.T) {\n${drawBody(random, 0)}\n}`;
  }
  if (random.chance(0.7)) {
    files['a.txt'] = random.pick(['1', '2']);
    files['others_test.go'] = `package p
import (_ "embed"; "fmt"; "testing")
//go:embed a.txt
var text string
func Example() { fmt.Println(text)\n// Output: 1\n}
func Example_silent() { panic(1) }
func FuzzF(f *testing.F) { f.Add(1); f.Fuzz(func(*testing.T, int) {}) }
func BenchmarkA(b *testing.B) { b.Fatal() }`;
  }
  if (random.chance(0.4))
    files['main_test.go'] =
      `package p\nimport ("os"; "testing")\nvar _ = os.Exit\nfunc TestMain(m *testing.M) { ${random.pick(MAINS)} }`;
  if (random.chance(0.2)) files['flaw_test.go'] = `package p\n${random.pick(FLAWS)}`;
  return files;
}

/** The files of the module `m`, and the folders of its packages. */
export function drawModule(random: RandomStream, foldersMax: number) {
  const folders = ['.', ...FOLDERS.filter(() => random.chance(0.5))].slice(0, foldersMax);
  const files: Record<string, string> = { 'go.mod': 'module m\n\ngo 1.19\n', 'nested/go.mod': 'module nested\n' };
  for (const folder of folders)
    for (const [name, text] of Object.entries(drawPackage(random))) files[`${folder}/${name}`] = text;
  return { files, folders: folders.filter((folder) => folder !== 'nested') };
}

/** The arguments of `go test` for such a module. */
export function drawCommand(random: RandomStream, folders: readonly string[]): string[] {
  const flag = (name: string, ...values: string[]) => {
    const start = `${random.pick(['-', '--'])}${['tags', 'vet'].includes(name) ? '' : random.pick(['', 'test.'])}${name}`;
    if (values.length === 0) return [start + random.pick(['', '=true', '=0'])];
    const value = random.pick(values);
    return random.chance(0.5) ? [`${start}=${value}`] : [start, value];
  };
  const flags = [
    ...[flag('run', ...PATTERNS), flag('run', ...PATTERNS), flag('skip', ...PATTERNS), flag('short'), flag('fullpath')],
    ...[flag('tags', 'extra'), flag('parallel', '1', '4'), flag('shuffle', '7', 'off'), flag('timeout', '.5h', '0')],
  ].filter(() => random.chance(0.35));
  // The usual analyzers reject most packages, for the name Testify.
  flags.push(flag('vet', 'off', 'off', 'stringintconv', ''));
  const named = () => random.pick(folders).replace(/^\w.*/, `${random.pick(['./', 'm/'])}$&`);
  const packages = random.pick([[], ['./...'], ['m/...'], ['./...', named()], [named()], [named(), named()]]);
  // Go ends after the first round if no subtest has matched. Here every round has another seed.
  const count = flags.flat().some((word) => word.includes('/')) ? 1 : random.int(1, 2);
  flags.splice(random.int(0, flags.length), 0, packages);
  return ['-json', `-count=${count}`, ...flags.flat()];
}
