import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { findSandbox } from '../../../../src/base/sandbox/find-sandbox.ts';
import { whyNoNativeMachine } from '../../../../src/languages/go/build/go-test/machines.ts';
import { Originals } from '../../../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../../../src/languages/go/go-test/original-runner.ts';
import { folderWith } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { HAS_SANDBOX } from '../../../hostile/grade-hostile.ts';

const top = packagePath('tests', 'go', 'native');
const limits = { memoryMb: 512, cpuS: 120 };

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())('the native machine', () => {
  const trusted = new OriginalRunner({ limits });
  const sandboxed = new OriginalRunner({ limits, sandbox: findSandbox().sandbox });
  let built: Originals;
  const run = (runner: OriginalRunner, name: string, more = {}) =>
    runner.run(built, { name: `Test${name}`, seed: 1, timeoutMs: 90_000, ...more });
  const outputOf = ({ prints }) => prints.map(({ text }) => text).join('');

  beforeAll(async () => {
    built = await Originals.build({ top, folder: 'machine', machine: 'native' });
  });
  afterAll(() => {
    trusted.close();
    sandboxed.close();
  });

  test.each([
    ...['Mutex', 'Atomic', 'Plain', 'Select', 'Clock', 'Gosched', 'Retry'].map((kind) => `Poll${kind}`),
    ...[
      'Chance',
      'Addresses',
      'DeepRecursion',
      'NoOtherGoroutine',
      'Fixture',
      'FixedNames',
      'Datagrams',
      'Filter',
      'Pipe',
    ],
    ...['Exit', 'Panic', 'Suicide', 'Grandchild', 'Unix', 'SmallPipe', 'FullPipe', 'Spin'],
    ...['Backlog', 'NeighbouringPorts', 'SmallWrites', 'AsksForInterrupt', 'WithinModule', 'Date'],
  ])('%s passes on the virtual clock, with the same run in the sandbox and outside', async (name) => {
    const [outside, inside] = [await run(trusted, name), await run(sandboxed, name)];
    expect([outside.failure, outside.realClock]).toEqual([null, undefined]);
    expect([inside.digest, outputOf(inside)]).toEqual([outside.digest, outputOf(outside)]);
  });

  test('another seed gives another run', async () => {
    expect(outputOf(await run(trusted, 'Chance', { seed: 2 }))).not.toBe(outputOf(await run(trusted, 'Chance')));
  });

  test.each([
    ['Shell', 'passed', 'the test used the program sh'],
    ['Term', 'passed', 'the test used a signal'],
    ['TCP', 'passed', 'the test used a TCP connection whose window was full'],
    ['UnreadWrites', 'passed', 'the test used a TCP connection whose window was full'],
    ['ChildSignal', 'passed', 'the test used a signal'],
    ['AnySignal', 'passed', 'the test used a signal'],
    ['AboveModule', 'passed', 'the test used a path outside its module'],
    ['BesideModule', 'passed', 'the test used a path outside its module'],
    ['BesideModuleByWholePath', 'passed', 'the test used a path outside its module'],
    ['FilterBesideModule', 'passed', 'the test used a path outside its module'],
    ['PathInOption', 'passed', 'the test used the program sort'],
    ['FileTime', 'passed', 'the test used the time of a file'],
    ['RandomDevice', 'passed', 'the test used /dev/urandom'],
    ['Blocking', 'passed', 'the test used a system call that blocks'],
    ['DoesNotReplay', 'passed', 'a failure on the virtual clock did not replay'],
    ['SkipsVirtually', 'failed', 'the test was skipped on the virtual clock'],
  ])('the real clock finds that %s has %s', async (name, status, realClock) => {
    for (const runner of [trusted, sandboxed]) {
      const ended = await run(runner, name);
      expect(ended).toMatchObject({ status, realClock });
      expect(outputOf(ended).match(new RegExp(`=== RUN   Test${name}\n`, 'g'))).toHaveLength(1);
    }
  });

  test('trusted code reaches a server outside the run, on the real clock', async () => {
    const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const env = { PORT: String(server.address().port) };
    const ended = await run(trusted, 'OtherServer', { env }).finally(() => server.close());
    expect(ended).toMatchObject({ status: 'passed', realClock: 'the test used a server that it had not started' });
  });

  test('Go’s own check finds writes to a map without a lock', async () => {
    expect((await run(trusted, 'UnlockedMap')).failure?.message).toBe('fatal error: concurrent map writes');
  });

  test('an endless loop is shown with its line', async () => {
    const { status, failure } = await run(trusted, 'StuckLoop', { timeoutMs: 2_000 });
    expect([status, failure?.actual]).toEqual(['timeout', expect.stringContaining('a busy loop never yields')]);
    expect(failure?.stack).toContain('TestStuckLoop (/src/machine/clock_test.go:');
  });

  test('a test that has failed and only waits ends soon', async () => {
    expect(await run(trusted, 'FailsAside')).toMatchObject({ failure: { message: 'no leader' }, virtualMs: 10_000 });
  });

  test('runs side by side share no port, socket or file', async () => {
    const runners = [1, 2, 3, 4].map(() => new OriginalRunner({ limits }));
    const runs = await Promise.all(runners.map((runner) => run(runner, 'FixedNames').finally(() => runner.close())));
    expect(runs.map(({ failure, realClock }) => failure ?? realClock)).toEqual(runners.map(() => undefined));
    expect(['/tmp/labs-left', '/var/tmp/labs-left', join(top, 'machine', 'left')].filter(existsSync)).toEqual([]);
  });

  test('no process and no file is left when labs is killed', async () => {
    const TMPDIR = folderWith({});
    const runsHere = (pid: string) => {
      try {
        return readlinkSync(`/proc/${pid}/exe`).startsWith(TMPDIR);
      } catch {
        return false;
      }
    };
    const processes = () => readdirSync('/proc').filter(runsHere).length;
    const command = ['go', 'test', '-machine=native', '-vet=off', '-run=Forever', '-timeout=0'];
    const options = { cwd: join(top, 'machine'), env: { ...process.env, TMPDIR }, stdio: 'ignore' } as const;
    const labs = spawn(process.execPath, [packagePath('bin', 'labs.js'), ...command], options);
    await expect
      .poll(processes, { interval: 500 })
      .toBe(2)
      .finally(() => labs.kill('SIGKILL'));
    await expect.poll(processes).toBe(0);
    await expect.poll(() => readdirSync(TMPDIR).filter((name) => name.startsWith('labs-run-'))).toEqual([]);
  });

  // Each of these needs Go's library once more.
  test('Go’s race detector watches every process, and sees nothing of our code', async () => {
    const racing = await Originals.build({ top, folder: 'machine', machine: 'native', isRace: true });
    const { failure, realClock } = await sandboxed.run(racing, { name: 'TestRaceInChild', seed: 1 });
    expect([failure?.property, realClock]).toEqual(['no data race', undefined]);
    expect(failure?.stack).toContain('processes_test.go');
    for (const name of ['TestUnix', 'TestPollMutex', 'TestSpin'])
      expect((await trusted.run(racing, { name, seed: 1, places: true })).failure).toBe(null);
  });

  test('a plugin is built in the sandbox when a test opens it, and has the virtual clock', async () => {
    const folder = folderWith({
      'go.mod': 'module it\n\ngo 1.22\n',
      'apps/nap.go': 'package main\n\nimport "time"\n\nfunc init() { time.Sleep(time.Minute) }\n',
      'it_test.go':
        'package it\n\nimport ("plugin"; "testing")\n\nfunc TestOpen(t *testing.T) { if _, err := plugin.Open("apps/nap.so"); err != nil { t.Fatal(err) } }\n',
    });
    const request = { top: folder, folder: '.', machine: 'native', sandbox: findSandbox().sandbox } as const;
    const { failure, realClock, virtualMs } = await sandboxed.run(await Originals.build(request), {
      name: 'TestOpen',
      seed: 1,
    });
    expect([failure, realClock, virtualMs]).toEqual([null, undefined, 60_000]);
  });

  test('the types of a plugin do not change the random numbers of the program that opens it', async () => {
    async function drawnWith(app: string) {
      const folder = folderWith({
        'go.mod': 'module it\n\ngo 1.22\n',
        'apps/app.go': `package main\n\n${app}\n`,
        'it_test.go':
          'package it\n\nimport ("math/rand"; "plugin"; "testing")\n\nfunc TestOpen(t *testing.T) { _, err := plugin.Open("apps/app.so"); t.Log("drew", rand.Int(), err) }\n',
      });
      const request = { top: folder, folder: '.', machine: 'native', sandbox: findSandbox().sandbox } as const;
      const run = await sandboxed.run(await Originals.build(request), { name: 'TestOpen', seed: 1 });
      return /drew \d+ <nil>/.exec(outputOf(run))[0];
    }
    expect(await drawnWith('import "testing"\n\nvar V any = new(testing.T)')).toBe(await drawnWith('var V any'));
  });

  test('code in C gets the real clock', async () => {
    const folder = folderWith({
      'go.mod': 'module it\n\ngo 1.22\n',
      'it.go': 'package it\n\n// int two() { return 2; }\nimport "C"\n\nfunc two() int { return int(C.two()) }\n',
      'it_test.go': 'package it\n\nimport "testing"\n\nfunc TestTwo(t *testing.T) { if two() != 2 { t.Fail() } }\n',
    });
    const withC = await Originals.build({ top: folder, folder: '.', machine: 'native' });
    expect(await trusted.run(withC, { name: 'TestTwo', seed: 1 })).toMatchObject({
      status: 'passed',
      realClock: 'the test used code in C',
    });
  });
});
