import { spawnSync } from 'node:child_process';
import { symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findToolchain } from '../../../src/languages/go/build/toolchain.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, withEditionAsN } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { MACHINES } from '../../go/machines.ts';

const SRC = packagePath('tests', 'go', 'own-tests', 'src');
const env = { GREETING: 'hello' };

function goTest(folder: string, line: string) {
  return labs(['go', 'test', '-jobs', '1', ...line.split(' ')], { cwd: join(SRC, folder), env });
}

const withoutTimes = (text: string) => text.replaceAll(/\d+\.\d+s/g, 'Ns');

describe.skipIf(!hasGo())('labs go test', () => {
  test.each([
    ['plain', '-run Same -short -name Ada'],
    ['plain', '-v -run=[Ss]ame -short'],
    ['plain', '-run SameFail/good -v'],
    ['plain', '-run Same -failfast'],
    ['plain', '-run Nothing'],
    ['machine', '-v'],
    ['machine', '-v', '-machine=wasm '],
    ['.', './plain ./main -run SamePass'],
    ['.', 'school/plain -run SameFail'],
    ['.', './plain -list Same'],
  ])('prints in %s what go test %s prints, and has its exit code', async (folder, line, machine = '') => {
    const real = spawnSync('go', ['test', '-count=1', '-vet=off', ...line.split(' ')], {
      cwd: join(SRC, folder),
      env: { ...findToolchain().environment, ...env },
      encoding: 'utf8',
    });
    const { stdout, exitCode } = await goTest(folder, machine + line);
    expect(withoutTimes(stdout.replaceAll(/^labs: .*\n/gm, ''))).toBe(withoutTimes(real.stdout));
    expect(exitCode).toBe(real.status);
  });

  test.each(MACHINES)(
    '-count says how often a test failed, whatever the number of jobs, and the replay line repeats the failure (%s)',
    async (machine) => {
      // TestWork expects goroutines to start more slowly than they do natively.
      const steady = machine === 'wasm' ? 'Work' : 'SamePass';
      const line = `./plain -machine ${machine} -run Flaky|${steady} -count 12`;
      const { stdout } = await goTest('.', line);
      expect((await goTest('.', `${line} -jobs 3`)).stdout).toBe(stdout);
      expect(stdout).toMatch(/^labs: TestFlaky failed in ([2-9]|10) of 12 runs$/m);
      expect(stdout).toContain('labs: 1 other test failed in 0 of 12 runs');
      expect(stdout).not.toContain(`Test${steady}`);
      // Server 0 was restarted.
      expect(stdout.match(/(?<=^labs: rf, at its end:\n +)\S.*/gm)).toEqual(['me: 0, term: 2', 'me: 1, term: 1']);
      const [failure] = /drew \d+\n/.exec(stdout) ?? [];
      const [, replay = ''] = /replay: labs go test (.*)/.exec(stdout) ?? [];
      expect((await goTest('.', `${replay.replaceAll("'", '')} -v`)).stdout).toContain(failure);
    },
  );

  test('what a test prints is never taken for the output of package testing', async () => {
    const printed = 'FAIL\nPASS\n=== RUN   TestIt/sub\n    it_test.go:1: no log\n--- FAIL: TestIt (0.00s)\n';
    const cwd = folderWith({
      'go.mod': 'module it\n',
      'it_test.go': `package it\nimport ("os"; "testing")\nfunc TestIt(t *testing.T) { os.Stdout.WriteString(${JSON.stringify(printed)}) }`,
    });
    const line = ['go', 'test', '-vet=off', '-seed=1'];
    expect(withoutTimes((await labs(line, { cwd })).stdout)).toBe(`${withoutTimes(printed)}PASS\nok  \tit\tNs\n`);
    const { stdout } = await labs([...line, '-json'], { cwd });
    expect(stdout.match(/(?<="Action":")(?!output)\w+/g)).toEqual(['start', 'run', 'pass', 'pass']);
  });

  test('a search that calls a model back reaches its own time limit', async () => {
    expect((await goTest('plain', '-run Callbacks -v')).stdout).toContain('--- PASS: TestCallbacks (1.00s)');
  });

  test('a panic fails its own test alone, also in JSON', async () => {
    const { stdout, exitCode } = await goTest('plain', '-run Panic|SamePass -json');
    const events = stdout.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));
    expect(events.flatMap(({ Action, Test = '' }) => (Action === 'output' ? [] : `${Action} ${Test}`))).toEqual([
      ...['start ', 'run TestSamePass', 'pass TestSamePass', 'run TestPanic', 'fail TestPanic', 'fail '],
    ]);
    expect(events).toContainEqual(expect.objectContaining({ Test: 'TestPanic', Output: 'panic: in a goroutine\n' }));
    expect(exitCode).toBe(1);
  });

  test('LABS_SEED=random draws a seed, which the output names and the replay line repeats', async () => {
    const call = () =>
      labs(['go', 'test', '-run', 'SameFail'], { cwd: join(SRC, 'plain'), env: { LABS_SEED: 'random' } });
    const seeds = [await call(), await call()].map(
      ({ stdout }) => /-seed (\d+) -machine \w+ -edition \d+\nlabs: seed \1, drawn at random\n/.exec(stdout)?.[1],
    );
    expect(new Set([...seeds, undefined]).size).toBe(3);
  });

  test('-json has the events of a failure in Go’s order, and -fullpath real paths', async () => {
    const args = ['-json', '-fullpath', '-run', 'SameFail'];
    const real = spawnSync('go', ['test', '-vet=off', ...args], {
      cwd: join(SRC, 'plain'),
      env: findToolchain().environment,
    });
    const ofTest = (json: string, name: string) =>
      json
        .split('\n')
        .flatMap((line) => (line === '' ? [] : [JSON.parse(line)]))
        .filter(({ Test }) => Test === name)
        .map(({ Action, Output = '' }) => `${Action} ${withoutTimes(Output)}`);
    const { stdout } = await goTest('plain', args.join(' '));
    for (const name of ['TestSameFail', 'TestSameFail/good', 'TestSameFail/bad'])
      expect(ofTest(stdout, name).filter((event) => !event.includes('labs: '))).toEqual(ofTest(`${real.stdout}`, name));
    expect(ofTest(stdout, 'TestSameFail').at(-1)).toBe('fail ');
  });

  test.each(MACHINES)('-json gives each line the OutputType that Go gives it (%s)', async (machine) => {
    const source = `package a
import ("fmt"; "testing")
func TestPass(t *testing.T) { t.Attr("key", "value"); t.Log("same"); fmt.Println("PASS") }
func TestLogAndFail(t *testing.T) { t.Log("no error"); t.FailNow() }
func TestErrors(t *testing.T) {
	t.Log("same"); t.Error("same"); t.Log("same")
	t.Errorf("été\\n\\n  %d\\n", 3); t.Error()
	fmt.Fprint(t.Output(), "unended"); t.Error("after it")
	t.Run("parallel", func(t *testing.T) { t.Parallel(); t.Fatal("a\\nb") })
	t.Run("skipped", func(t *testing.T) { t.Skip("later") })
	t.Error("in the parent")
}`;
    const cwd = folderWith({ 'go.mod': 'module a\n\ngo 1.27\n', 'a_test.go': source });
    const outputOf = (json: string) =>
      json
        .split('\n')
        .flatMap((line) => (line === '' ? [] : [JSON.parse(line)]))
        .filter(({ Output }) => Output !== undefined && !Output.startsWith('labs: '))
        .map(({ Output, OutputType = 'none' }) => `${OutputType} ${withoutTimes(Output)}`)
        // Go prints the result of a subtest as soon as it has one.
        .sort();
    const real = spawnSync('go', ['test', '-vet=off', '-json'], { cwd, env: findToolchain().environment });
    const { stdout } = await labs(['go', 'test', '-jobs=1', '-vet=off', '-json', `-machine=${machine}`], { cwd });
    expect(outputOf(stdout)).toEqual(outputOf(`${real.stdout}`));
    expect(outputOf(stdout)).toContain('error-continue         b\n');
  });

  test('a failure of TestMain is the package’s, whether it comes before the tests or after them', async () => {
    const source = `package a
import ("flag"; "os"; "testing")
var early = flag.Bool("early", false, "")
func TestMain(m *testing.M) { if flag.Parse(); !*early { print("set up: "); m.Run() }; os.Exit(3) }
func TestA(t *testing.T) { println("=== RUN   TestGhost\\n--- FAIL: TestA (0.00s)") }
func TestB(t *testing.T) {}`;
    const cwd = folderWith({ 'go.mod': 'module a\n\ngo 1.19\n', 'a_test.go': source });
    const eventsOf = async (...args: string[]) =>
      (await labs(['go', 'test', '-jobs', '1', '-json', ...args], { cwd })).stdout
        .split('\n')
        .flatMap((line) => (line === '' ? [] : [JSON.parse(line)]))
        .flatMap(({ Action, Test = '' }) => (Action === 'output' ? [] : `${Action} ${Test}`));
    expect(await eventsOf('-early')).toEqual(['start ', 'fail ']);
    expect(await eventsOf()).toEqual(['start ', 'run TestA', 'pass TestA', 'run TestB', 'pass TestB', 'fail ']);
  });

  test('a changed file that a test embeds is compiled again', async () => {
    const source =
      'package a\nimport (_ "embed"; "testing")\n//go:embed a.txt\nvar s string\nfunc TestA(t *testing.T) { if s != "" { t.Fail() } }';
    const cwd = folderWith({ 'go.mod': 'module a\n\ngo 1.19\n', 'a_test.go': source, 'a.txt': '' });
    expect((await labs(['go', 'test'], { cwd })).exitCode).toBe(0);
    writeFileSync(join(cwd, 'a.txt'), 'changed');
    expect((await labs(['go', 'test'], { cwd })).exitCode).toBe(1);
  });

  test('a changed file behind a link is compiled again, and so is a package', async () => {
    const top = folderWith({
      'a/go.mod': 'module a\n\ngo 1.19\n',
      'a/a_test.go': 'package a\nimport ("testing"; "a/b")\nfunc TestA(t *testing.T) { t.Fatal(A, b.B) }',
      'a/unused/c.go': 'package c\nimport _ "example.com/absent"',
      'a.go': 'package a\nconst A = 1',
      'b/b.go': 'package b\nconst B = 1',
    });
    for (const name of ['a.go', 'b']) symlinkSync(join(top, name), join(top, 'a', name));
    symlinkSync('nowhere', join(top, 'a', 'unused', 'dangling.go'));
    const logged = async () =>
      /a_test\.go:3: (.*)/.exec((await labs(['go', 'test'], { cwd: join(top, 'a') })).stdout)?.[1];
    expect(await logged()).toBe('1 1');
    writeFileSync(join(top, 'a.go'), 'package a\nconst A = 2');
    expect(await logged()).toBe('2 1');
    writeFileSync(join(top, 'b', 'b.go'), 'package b\nconst B = 2');
    expect(await logged()).toBe('2 2');
  });

  test('a malformed build constraint in an imported package fails the build', async () => {
    const cwd = folderWith({
      'go.mod': 'module a\n\ngo 1.19\n',
      'a_test.go': 'package a\nimport ("testing"; _ "a/b")\nfunc TestA(*testing.T) {}',
      'b/b.go': 'package b',
      'b/malformed.go': '//go:build (\n\npackage b',
    });
    // Go lists older files from its index.
    for (const name of ['b.go', 'malformed.go']) utimesSync(join(cwd, 'b', name), 1, 1);
    const { stderr, exitCode } = await labs(['go', 'test'], { cwd });
    expect([stderr, exitCode]).toEqual([expect.stringContaining('malformed.go: parsing //go:build line'), 1]);
  });

  test('a package has the files for the user’s system, or else those for WebAssembly and a line about it', async () => {
    const own = '//go:build linux || darwin\n\npackage a\n';
    const cwd = folderWith({
      'go.mod': 'module a\n\ngo 1.19\n',
      'a_test.go': 'package a\nimport "testing"\nfunc TestA(t *testing.T) { t.Fatal(system) }',
      'own.go': `${own}const system = "own"`,
      'other.go': '//go:build !linux && !darwin\n\npackage a\nconst system = "other"',
    });
    expect((await labs(['go', 'test', '-machine=wasm'], { cwd })).stdout).toContain('a_test.go:3: own\n');
    writeFileSync(join(cwd, 'own.go'), `${own}const system = mistyped`);
    expect((await labs(['go', 'test', '-machine=wasm'], { cwd })).stderr).toContain('own.go:4:16: undefined: mistyped');
    writeFileSync(join(cwd, 'own.go'), `${own}import "syscall"\nvar system = syscall.Mistyped`);
    expect((await labs(['go', 'test', '-machine=wasm', '-vet=off'], { cwd })).stderr).toContain(
      'undefined: syscall.Mistyped',
    );
    writeFileSync(join(cwd, 'own.go'), `${own}import sys "syscall"\nvar system = sys.Flock(-1, 0)`);
    expect((await labs(['go', 'test', '-machine=wasm'], { cwd })).stdout).toMatch(
      /a_test\.go:3: other\n.*\nlabs: own\.go is left out/,
    );
  });

  test('go.mod’s godebug line is obeyed', async () => {
    const cwd = folderWith({
      'go.mod': 'module a\n\ngo 1.23\n\ngodebug panicnil=1\n',
      'a_test.go':
        'package a\nimport "testing"\nfunc TestA(t *testing.T) { defer func() { t.Log(recover()) }(); panic(nil) }',
    });
    expect((await labs(['go', 'test', '-v'], { cwd })).stdout).toContain('a_test.go:3: <nil>\n');
  });

  test('the machine has a home and time zones, however a file imports and uses them', async () => {
    const test = (name: string, imports: string, body: string) =>
      `package a\nimport ("testing"; ${imports})\nfunc Test${name}(t *testing.T) { ${body} }`;
    const cwd = folderWith({
      'go.mod': 'module a\n\ngo 1.19\n',
      'a_test.go': test(
        'A',
        'sys "os"; clock "time"',
        't.Log(sys.UserHomeDir()); t.Log(clock.LoadLocation("Asia/Tokyo"))',
      ),
      'b_test.go': test('B', '. "os"', 'find := UserCacheDir; t.Log(find())'),
      'c_test.go': test('C', '"os"', 'find := os.UserConfigDir; t.Log(find())'),
    });
    const { stdout } = await labs(['go', 'test', '-v', '-jobs=1', '-vet=off'], { cwd });
    expect(stdout.match(/(?<=_test\.go:3: ).*/g)).toEqual(
      ['/var/tmp', 'Asia/Tokyo', '/var/tmp/.cache', '/var/tmp/.config'].map((answer) => `${answer} <nil>`),
    );
  });

  describe('go vet', () => {
    const cwd = folderWith({
      'go.mod': 'module m\n\ngo 1.19\n',
      'verb/a_test.go': 'package a\nimport "testing"\nfunc TestA(t *testing.T) { t.Logf("%d", "text") }',
      'lock/a_test.go': 'package a\nimport ("sync"; "testing")\nfunc f(sync.Mutex) {}\nfunc TestA(*testing.T) {}',
      'importer/a.go': 'package a\nimport _ "m/absent"',
      'untested/a.go': 'package a\nvar x int = ""',
    });

    test.each([
      ['./verb', 1, /verb\/a_test\.go:3:\d+: .*format %d has arg "text" of wrong type string\nhint: .*-vet=off/],
      ['./verb -vet=off', 0, /^/],
      ['./verb -vet=atomic', 0, /^/],
      ['./lock', 0, /^/],
      ['./lock -vet=all', 1, /passes lock by value/],
      ['./importer', 1, /importer\/a\.go:2:8: .*m\/absent/],
      ['./untested', 1, /untested\/a\.go:2:13: cannot use/],
      ['./untested -vet=off', 1, /untested\/a\.go:2:13: cannot use/],
    ])('%s has the exit code of go test, %i', async (line, code, message) => {
      const args = line.split(' ');
      const real = spawnSync('go', ['test', '-count=1', ...args], { cwd, env: findToolchain().environment });
      const { stderr, exitCode } = await labs(['go', 'test', '-jobs=1', ...args], { cwd });
      expect([exitCode, real.status]).toEqual([code, code]);
      expect(stderr).toMatch(message);
    });

    test('a package that Go cannot load still runs, with a note if -vet was given', async () => {
      const { stderr, exitCode } = await labs(['go', 'test', '-vet=all'], {
        cwd: join(
          folderWith({ 'src/a/a_test.go': 'package a\nimport "testing"\nfunc TestA(*testing.T) {}' }),
          'src',
          'a',
        ),
      });
      expect(stderr).toContain('note: go vet has not run: ');
      expect(exitCode).toBe(0);
    });
  });

  test.skipIf(process.platform !== 'linux')(
    'of the tests for one system, only those that need its calls are left out',
    async () => {
      const cwd = folderWith({
        'go.mod': 'module a\n\ngo 1.19\n',
        'a_linux_test.go': 'package a\nimport "testing"\nfunc TestA(t *testing.T) { t.Error("red") }',
        'b_linux_test.go': 'package a\nimport "syscall"\nvar _ = syscall.Flock',
      });
      const { stdout, exitCode } = await labs(['go', 'test', '-machine=wasm'], { cwd });
      expect(stdout).toMatch(/ a_linux_test\.go:3: red\n.*\nlabs: b_linux_test\.go is left out/);
      expect(exitCode).toBe(1);
    },
  );

  test('servers are processes with variables of their own, and talk through sockets', async () => {
    const { stdout } = await goTest('counter', '-machine=wasm -v -run Processes|Sockets');
    expect(withoutTimes(stdout)).toMatchInlineSnapshot(`
      "=== RUN   TestProcesses
          counter_test.go:38: sums: 1 10 2 0
          counter_test.go:41: signal: killed EOF
          counter_test.go:43: after a restart: 1
          counter_test.go:45: "usage: counterd SOCKET\\n", exit status 3
          counter_test.go:46: fork/exec /bin/sort: labs go test starts only Go programs whose source is in this module, beside their path
      --- PASS: TestProcesses (Ns)
      === RUN   TestSockets
          counter_test.go:52: listen tcp 127.0.0.1:32768: bind: address already in use
          counter_test.go:58: deadline: true
          counter_test.go:64: [0 10 255] EOF
      --- PASS: TestSockets (Ns)
      labs: seed 1, as in every call; for other runs use -count 100, -seed random or LABS_SEED=random
      labs: TestProcesses: the test used the program sort, which the WebAssembly machine lacks, so \`go test\` may give another result
      PASS
      ok  	school/counter	Ns
      "
    `);
  });

  test('a test that hangs shows where it waits, and which process holds a lock', async () => {
    const { stdout } = await goTest('counter', '-machine=wasm -run Hang -timeout 1h -seed 1');
    expect(withoutTimes(withEditionAsN(stdout)).replaceAll(/goroutine \d+/g, 'goroutine N')).toMatchInlineSnapshot(`
      "panic: test timed out after 1h
      goroutine N [select]:
          at counter.add (counter_test.go:29)
          at counter.TestHang (counter_test.go:76)
      --- FAIL: TestHang (Ns)
      labs: Add returns with a lock held in the process counterd /tmp/one
          nothing has released the lock since that return
          goroutine N returned without Unlock
          at counter.(*Counter).Add (counter.go:22)
          goroutine N took the lock
          at counter.(*Counter).Add (counter.go:20)
          at counter.(*Counter).Serve (counter.go:40)
          goroutine N waits for it
          at counter.(*Counter).Add (counter.go:20)
          at counter.(*Counter).Serve (counter.go:40)
          hint: unlock before every return, or write \`defer mu.Unlock()\` right after the Lock
      labs: replay: labs go test -run '^TestHang$' -seed 1 -machine wasm -edition N -timeout 1h
      FAIL
      exit status 1
      FAIL	school/counter	Ns
      "
    `);
  });

  test('-race reports the race of a server’s process, and none in the tests that have none', async () => {
    const { stdout, exitCode } = await goTest('counter', '-machine=wasm -race -run Race|Processes|Sockets -seed 1');
    expect(withoutTimes(withEditionAsN(stdout)).replaceAll(/(oroutine) \d+/g, '$1 N')).toMatchInlineSnapshot(`
      "==================
      WARNING: DATA RACE in the process counterd /tmp/one
      Read of c.connections by goroutine N:
        counter.(*Counter).Count()
            counter.go:30
        counter.(*Counter).Serve()
            counter.go:34

      Previous write of c.connections by goroutine N:
        an inlined function()
            counter.go:30

      labs: hint: neither goroutine holds a lock. Guard the variable with one, or give each goroutine a copy and send the result over a channel. A variable that a closure captures is shared
      ==================
      --- FAIL: TestRace (Ns)
      labs: replay: labs go test -run '^TestRace$' -seed 1 -machine wasm -edition N -race
      labs: TestProcesses: the test used the program sort, which the WebAssembly machine lacks, so \`go test\` may give another result
      FAIL
      exit status 1
      FAIL	school/counter	Ns
      "
    `);
    expect(exitCode).toBe(1);
  });

  test('a missing module is named, and not the module that an external test imports', async () => {
    const cwd = folderWith({
      'go.mod': 'module a.example/lab\ngo 1.19\n',
      'lab.go': 'package lab\n',
      'lab_test.go': 'package lab_test\nimport _ "a.example/lab"\nimport _ "b.example/check"\n',
    });
    const { stderr } = await labs(['go', 'test', '-vet=off'], { cwd });
    expect(stderr).toContain('the package b.example/check is not on this machine');
  });

  test('a module that go.mod requires and nothing imports need not be there', async () => {
    const cwd = folderWith({
      'go.mod': 'module a.example/lab\ngo 1.15\nrequire b.example/unused v1.0.0\n',
      'lab_test.go': 'package lab\nimport "testing"\nfunc TestNothing(t *testing.T) {}\n',
    });
    const { stdout, stderr, exitCode } = await labs(['go', 'test'], { cwd });
    expect(exitCode, stderr).toBe(0);
    expect(stdout).toContain('PASS');
  });

  test('a hundred goroutines that redial without a pause make about as many attempts as one', async () => {
    const { stdout } = await goTest('counter', '-run Redials -v');
    const [one = 0, hundred] = [...stdout.matchAll(/(\d+) attempts/g)].map(([, count]) => Number(count));
    expect(one).toBeGreaterThan(100);
    expect(hundred).toBeLessThan(3 * one);
  });

  test('code that does not compile fails with its line', async () => {
    const cwd = folderWith({ 'src/a/a_test.go': 'package a\n\nvar x int = "text"\n' });
    const { stdout, stderr, exitCode } = await labs(['go', 'test', './a'], { cwd: join(cwd, 'src') });
    expect(stderr).toContain('a/a_test.go:3:');
    expect([stdout, exitCode]).toEqual(['FAIL\ta [build failed]\nFAIL\n', 1]);
  });

  test.each([
    ['.', '-v', /no Go files in .*\nhint: +these have tests: \.\/counter \.\/machine \.\/plain\n/],
    ['.', 'TestFlaky', /import path of a package, but got 'TestFlaky'/],
    ['plain', '-timeout 5', /-timeout expects a duration such as 90s or 10m, but got '5'/],
    ['plain', '-test.benchmem', /does not have the flag -benchmem/],
    ['plain', '-seed x', /-seed expects a whole number or random, but got 'x'/],
    ['plain', '-vet=printf,nope', /-vet expects off, all or a list of analyzers, but got 'printf,nope'/],
    ['plain', '-vet=fix', /-vet expects off, all or a list of analyzers, but got 'fix'/],
    ['plain', '-cover', /does not have the flag -cover/],
    ['plain', '-nmae Ada', /do not start:\nflag provided but not defined: -nmae\nhint/],
    ['plain', '-run (', /invalid regexp/],
  ])('in %s, %s is refused', async (folder, line, message) => {
    expect(await goTest(folder, line)).toEqual({ exitCode: 2, stdout: '', stderr: expect.stringMatching(message) });
  });
});
