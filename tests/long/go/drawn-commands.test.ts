import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { RandomStream } from '../../../src/base/random.ts';
import { findToolchain } from '../../../src/submission/go/toolchain.ts';
import { folderWith, labs } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

const SEED = process.env.LABS_COMMAND_SEED ?? '1';
const COMMANDS = Number(process.env.LABS_COMMANDS ?? 12);
const random = new RandomStream(SEED, 'commands');

const NAMES = ['TestA', 'TestAB', 'TestB', 'Test', 'Test_c', 'Testify', 'TestÜ'];
const CONSTRAINTS = ['', '', 'race', '!race', 'extra', '!extra', 'linux || darwin', 'js', 'ignore'];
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

function body(depth: number): string {
  const subtest = (name: string) => `t.Run("${name}", func(t *testing.T) { ${body(depth + 1)} })`;
  const ends = ['', '', '', 't.Skip()', 't.Error("red")', 'if testing.Short() { t.Fatal("short") }', 't.Parallel()'];
  return [random.pick(ends), ...(depth < 2 ? ['x', 'y'].filter(() => random.chance(0.6)).map(subtest) : [])].join('\n');
}

function drawPackage(folder: string): [string, string][] {
  const files = NAMES.filter(() => random.chance(0.7)).map((name, at): [string, string] => {
    const constraint = random.pick(CONSTRAINTS).replace(/.+/, '//go:build $&\n\n');
    const text = `${constraint}package p${random.pick(['', '_test'])}\nimport "testing"\nfunc ${name}(t *testing.T) {\n${body(0)}\n}`;
    return [`${folder}/f${at}${random.pick(['', '', '_linux', '_windows'])}_test.go`, text];
  });
  const others = `package p
import ("fmt"; "testing")
func Example() { fmt.Println(1)\n// Output: ${random.pick([1, 2])}\n}
func Example_silent() { panic(1) }
func FuzzF(f *testing.F) { f.Add(1); f.Fuzz(func(*testing.T, int) {}) }
func BenchmarkA(b *testing.B) { b.Fatal() }`;
  return [...files, [`${folder}/p.go`, 'package p'], [`${folder}/others_test.go`, others]];
}

function drawCommand(): string[] {
  const flag = (name: string, ...values: string[]) => {
    const start = `${random.pick(['-', '--'])}${/^(tags|race)$/.test(name) ? '' : random.pick(['', 'test.'])}${name}`;
    if (values.length === 0) return [start + random.pick(['', '=true', '=0'])];
    const value = random.pick(values);
    return random.chance(0.5) ? [`${start}=${value}`] : [start, value];
  };
  const flags = [
    ...[flag('run', ...PATTERNS), flag('run', ...PATTERNS), flag('skip', ...PATTERNS), flag('short'), flag('fullpath')],
    ...[flag('tags', 'extra'), flag('parallel', '1', '4'), flag('shuffle', '7', 'off'), flag('timeout', '.5h', '0')],
  ].filter(() => random.chance(0.4));
  const packages = random.pick([[], ['.'], ['./...'], ['./a', 'm/ab'], ['m/a...'], ['./a/...'], ['./.../b']]);
  flags.splice(random.int(0, flags.length), 0, packages);
  return ['-json', '-count=1', ...flags.flat()];
}

/** The results of a command, and the order in which the functions began. */
function resultsOf(json: string) {
  const events = json.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));
  const named = (actions: RegExp, tests: RegExp) =>
    events
      .filter(({ Action, Test = '' }) => actions.test(Action) && tests.test(Test))
      .map(({ Package, Test = '', Action }) => `${Package} ${Test} ${Action}`);
  return { results: named(/pass|fail|skip/, /^/).sort(), order: named(/run/, /^[^/]+$/) };
}

test.skipIf(!hasGo())(`drawn command lines give the results of go test (seed ${SEED})`, async () => {
  const cwd = folderWith({
    'go.mod': 'module m\n\ngo 1.19\n',
    'nested/go.mod': 'module nested\n',
    'empty/p.go': 'package p',
    ...Object.fromEntries(['.', 'a', 'ab', 'nested', '_hidden'].flatMap(drawPackage)),
    'a/b/p.go': 'package p',
  });
  for (let count = 0; count < COMMANDS; count++) {
    const args = drawCommand();
    const env = findToolchain().environment;
    const real = spawnSync('go', ['test', '-vet=off', '-p=1', ...args], { cwd, env, encoding: 'utf8' });
    const { stdout, stderr, exitCode } = await labs(['go', 'test', '-jobs=1', ...args], { cwd });
    expect({ exitCode, ...resultsOf(stdout) }, `${args.join(' ')}\n${stderr}`).toEqual({
      exitCode: real.status,
      ...resultsOf(real.stdout),
    });
  }
});
