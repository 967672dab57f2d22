import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { processesWith, processTree, usedCpuSeconds } from '../../../../bench/process-tree.mjs';
import { packagePath } from '../../../../src/base/package-path.ts';
import { folderWith, labs, startLabs } from '../../../cli/labs.ts';
import { Desk, GOOD, HAS_SANDBOX } from '../../../desk.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

const TEST = ['test', 'raft/election/initial-election', '--jobs', '1', '--no-cache', '--seeds'];
const SUBMISSION = ['--submission', packagePath('reference', 'labs')];

/** Returns false if the process has ended. */
function signal(pid: number, name: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, name);
  } catch {
    return false;
  }
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

const isWorker = (pid: number) => textOf(`/proc/${pid}/cmdline`).includes('/worker.cjs');

/** Waits until Node has run a script for a while, below one of the given processes. */
async function busyWith(script: string, roots: () => number[], cpuS = 0.1): Promise<number> {
  const isIt = (pid: number) => {
    const [program = '', ...words] = textOf(`/proc/${pid}/cmdline`).split('\0');
    return program.endsWith('node') && words.some((word) => word.endsWith(script)) && usedCpuSeconds(pid) >= cpuS;
  };
  for (;;) {
    const pid = roots().flatMap(processTree).find(isIt);
    if (pid !== undefined) return pid;
    await sleep(20);
  }
}

async function endOf(command: ReturnType<typeof startLabs>) {
  onTestFinished(() => void command.kill('SIGKILL'));
  const [stdout, stderr, [exitCode]] = await Promise.all([
    command.stdout.toArray(),
    command.stderr.toArray(),
    once(command, 'close'),
  ]);
  return { exitCode, stdout: stdout.join(''), stderr: stderr.join('') };
}

/** An environment with background processes of its own. */
function withBackground() {
  const home = folderWith({});
  const sockets = join(home, `labs-${process.getuid?.()}`);
  const backgrounds = (): number[] =>
    statSync(sockets, { throwIfNoEntry: false }) === undefined
      ? []
      : readdirSync(sockets).flatMap((name) => processesWith(join(sockets, name)));
  onTestFinished(() => {
    for (const pid of backgrounds().flatMap(processTree)) signal(pid, 'SIGKILL');
  });
  return { home, backgrounds, env: { TMPDIR: home, LABS_NO_BACKGROUND: undefined, CI: undefined } };
}

function inShell(script: string, words: readonly string[], options: { cwd?: string; env?: object } = {}) {
  const command = [process.execPath, packagePath('bin', 'labs.js'), ...words];
  const env = { ...process.env, NODE_OPTIONS: '', ...options.env };
  return spawn('bash', ['-c', script, 'bash', ...command], { cwd: options.cwd, env, detached: true, stdio: 'pipe' });
}

describe.runIf(process.platform === 'linux')('a worker', () => {
  test.each(['SIGSTOP', 'SIGKILL'] as const)('of the command is replaced after %s', async (name) => {
    const command = startLabs([...TEST, '60', ...SUBMISSION]);
    const worker = await busyWith('/worker.cjs', () => [command.pid]);
    expect(signal(worker, name)).toBe(true);
    expect(await endOf(command)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(signal(worker, 0)).toBe(false);
  });

  test('of the background process is replaced when it is stopped', async () => {
    const { env, backgrounds } = withBackground();
    await labs([...TEST, '1', ...SUBMISSION], { env });
    const worker = await busyWith('/worker.cjs', backgrounds, 0);
    signal(worker, 'SIGSTOP');
    expect(await labs([...TEST, '1', ...SUBMISSION], { env })).toMatchObject({ exitCode: 0, stderr: '' });
    expect(signal(worker, 0)).toBe(false);
  });

  test.runIf(hasGo())('that compiles is replaced when it is stopped', async () => {
    const { env, backgrounds } = withBackground();
    const command = startLabs([...TEST, '1', '--submission', packagePath('reference', 'go')], { env });
    const worker = await busyWith('/compile-worker.cjs', backgrounds, 0);
    signal(worker, 'SIGSTOP');
    expect((await endOf(command)).exitCode).toBe(0);
    expect(signal(worker, 0)).toBe(false);
  });

  test.runIf(hasGo())('that is borrowed and fails by itself is retired, and a fresh one repeats its run', async () => {
    const { env, backgrounds } = withBackground();
    const inGo = ['--seeds', '1', '--jobs', '1', '--no-cache', '--submission', packagePath('reference', 'go')];
    await labs(['test', 'raft/election/initial-election', ...inGo], { env });
    const worker = await busyWith('/worker.cjs', backgrounds, 0);
    // It has addresses for some more objects, but not for the further servers of the next test.
    const kilobytes = Number(/^VmSize:\s+(\d+)/m.exec(textOf(`/proc/${worker}/status`))?.[1]);
    execFileSync('prlimit', ['--pid', String(worker), `--as=${1_024 * kilobytes + 2e9}`]);
    expect(await labs(['test', 'raft/election/many-elections', ...inGo], { env })).toMatchObject({ exitCode: 0 });
    await expect.poll(() => signal(worker, 0)).toBe(false);
  });

  test.runIf(hasGo())('of labs go test is replaced when it is stopped, and no output appears twice', async () => {
    const cwd = folderWith({
      'go.mod': 'module m\n\ngo 1.19\n',
      'm_test.go': `package m
import ("fmt"; "testing"; "time")
func TestCount(t *testing.T) {
  for i := 0; i < 20; i++ {
    fmt.Println("line", i)
    for j := 0; j < 1500; j++ { time.Sleep(time.Millisecond) }
  }
}`,
    });
    const command = startLabs(['go', 'test', '-machine=wasm', '-v', '-vet=off', '-jobs', '1'], { cwd });
    const end = endOf(command);
    let printed = '';
    command.stdout.on('data', (text) => {
      printed += text;
    });
    while (!printed.includes('line 0')) await sleep(5);
    const worker = await busyWith('/go-worker.cjs', () => [command.pid], 0);
    signal(worker, 'SIGSTOP');
    expect(printed).not.toContain('line 19');
    const { exitCode, stdout } = await end;
    expect(exitCode).toBe(0);
    expect(stdout.match(/^line \d+$/gm)).toEqual(Array.from({ length: 20 }, (_, i) => `line ${i}`));
  });

  test.runIf(HAS_SANDBOX).each([
    ['stopped', '/main.cjs', true],
    ['with stopped servers', '/main.cjs', false],
    ['with a stopped bundler', '/sandboxed-build.cjs', false],
  ] as const)('of labs grade, %s, costs no points', async (_, script, stopsWorker) => {
    const desk = new Desk({ 'class/ann.zip': GOOD });
    const env = { XDG_CACHE_HOME: folderWith({}) };
    const command = startLabs(['grade', 'class', '--out', 'run', '--jobs', '1'], { cwd: desk.folder, env });
    // The first worker runs the bundled Raft, whose servers have no processes.
    const workers = () => processTree(command.pid).filter(isWorker);
    const roots = script === '/main.cjs' ? workers : () => [command.pid];
    const busy = await busyWith(script, roots, 0);
    expect(signal(busy, 'SIGSTOP')).toBe(true);
    if (stopsWorker) {
      // The servers' process is short-lived, so it stays stopped until its worker is found.
      const worker = workers().find((pid) => processTree(pid).includes(busy));
      expect(signal(worker, 'SIGSTOP')).toBe(true);
      signal(busy, 'SIGCONT');
    }
    expect((await endOf(command)).exitCode).toBe(0);
    expect(desk.scores()).toEqual({ ann: 4 });
  });

  test('goes on after Ctrl-Z of the whole command', async () => {
    const command = inShell('exec "$@"', [...TEST, '200', ...SUBMISSION]);
    const worker = await busyWith('/worker.cjs', () => [command.pid]);
    signal(-command.pid, 'SIGSTOP');
    await sleep(3_000);
    signal(-command.pid, 'SIGCONT');
    const end = endOf(command);
    const workers = new Set<number>();
    while (command.exitCode === null) {
      const tree = processTree(command.pid);
      for (const pid of tree) if (isWorker(pid)) workers.add(pid);
      await sleep(50);
    }
    expect((await end).exitCode).toBe(0);
    expect([...workers]).toEqual([worker]);
  });
});

describe.runIf(process.platform === 'linux')('the background process', () => {
  test('holds no descriptor of its caller, and serves no caller with other limits', async () => {
    const { env, home, backgrounds } = withBackground();
    const words = [...TEST, '1', ...SUBMISSION];
    const run = async (script: string) =>
      expect((await endOf(inShell(script, words, { cwd: home, env }))).exitCode).toBe(0);
    await run('exec "$@" 200>lock');
    const [first] = backgrounds();
    expect(statSync(`/proc/${first}/fd/200`, { throwIfNoEntry: false })?.ino).not.toBe(
      statSync(join(home, 'lock')).ino,
    );
    await run('exec "$@"');
    expect(backgrounds()).toEqual([first]);
    for (const script of ['exec nice -n 1 "$@"', 'ulimit -n 500; exec "$@"', 'umask 077; exec "$@"']) await run(script);
    expect(backgrounds()).toHaveLength(4);
  });
});
