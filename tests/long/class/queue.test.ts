import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, chmodSync, cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { filesBelow } from '../../../src/base/files-below.ts';
import { labsVersion } from '../../../src/base/labs-version.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { Connection } from '../../../src/class/queue/connect.ts';
import { QueueWorker } from '../../../src/class/queue/queue-worker.ts';
import { findToolchain } from '../../../src/languages/go/build/toolchain.ts';
import { orNothing } from '../../../src/runner/submission/or-nothing.ts';
import { brokenMembers, buggyMembers, type ClassMember, correctMembers, writeClass } from '../../class.ts';
import { folderWith, labs, withoutNotes } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { freePort, hasRedis } from '../../redis.ts';

const REFERENCE = packagePath('reference', 'labs');
const CONFIG = {
  version: 1,
  // In the default course, 3A is another lab.
  course: '2024',
  seeds: 1,
  parts: { '3A': { points: 3, tests: { '3A/initial-election': 1, '3A/two-candidates': 1, '3A/stale-leader': 1 } } },
};

const folder = mkdtempSync(join(tmpdir(), 'labs-queue-'));
const children = new Set<Started>();
let port = 0;
let url = '';

/** A process that a test has started, with all that it has printed so far. */
interface Started {
  child: ChildProcess;
  output: () => string;
  exitCode: Promise<number | null>;
}

async function start(command: string, args: readonly string[], isReady: RegExp, env = {}): Promise<Started> {
  const child = spawn(command, args, {
    cwd: folder,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const exitCode = once(child, 'exit').then(([code]) => code);
  let text = '';
  const started = { child, output: () => text, exitCode };
  children.add(started);
  await new Promise<void>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (chunk) => {
        text += chunk;
        if (isReady.test(text)) resolve();
      });
    }
    child.on('close', () => reject(new Error(`${command} has ended: ${text}`)));
  });
  return started;
}

async function kill({ child, exitCode }: Started): Promise<void> {
  child.kill('SIGKILL');
  await exitCode;
}

function startRedis(...more: string[]): Promise<Started> {
  const options = ['--port', String(port), '--bind', '127.0.0.1', '--save', '', '--appendonly', 'no', ...more];
  return start('redis-server', options, /Ready to accept connections/);
}

function startWorker(env = {}, address = url): Promise<Started> {
  const args = [packagePath('bin', 'labs.js'), 'worker', '--redis', address, '--jobs', '1', '--allow-weaker-sandbox'];
  return start(process.execPath, args, /at a time/, env);
}

function startGrader(out: string, submissions = 'submissions', ...more: string[]): Promise<Started> {
  const args = ['grade', submissions, '--parts', '3A', '--out', out, '--redis', url, ...more];
  return start(process.execPath, [packagePath('bin', 'labs.js'), ...args], /grading into/);
}

const ask = (...words: string[]) =>
  execFileSync('redis-cli', ['-p', String(port), ...words], { encoding: 'utf8' }).trim();

const keysWithoutExpiry = () =>
  ask('keys', '*')
    .split('\n')
    .filter((key) => ask('ttl', key) === '-1');

/** Stops a worker at a moment at which it has a job. */
async function stopAtWork({ child }: Started): Promise<void> {
  const hasJob = () => {
    child.kill('SIGSTOP');
    const isActive = ask('llen', `bull:labs-${labsVersion()}:active`) !== '0';
    if (!isActive) child.kill('SIGCONT');
    return isActive;
  };
  await expect.poll(hasJob).toBe(true);
}

/** The environment of a machine whose `go` is this shell script. */
function withGo(script: string) {
  const bin = folderWith({ go: `#!/bin/sh\n${script}\n` });
  chmodSync(join(bin, 'go'), 0o755);
  return { PATH: `${bin}${delimiter}${process.env.PATH}` };
}

const grade = (out: string, ...more: string[]) =>
  labs(['grade', 'submissions', '--parts', '3A', '--out', out, '--allow-weaker-sandbox', ...more], { cwd: folder });

const gradesOf = (out: string) => readFileSync(join(folder, out, 'grades.json'), 'utf8');

describe.skipIf(!hasRedis())('a queue on a real Redis', () => {
  beforeAll(async () => {
    port = await freePort();
    url = `redis://127.0.0.1:${port}`;
    const members = [
      ...correctMembers(REFERENCE, 2),
      ...buggyMembers(REFERENCE, ['2A']).slice(0, 1),
      ...brokenMembers().slice(0, 1),
    ];
    writeClass(members, join(folder, 'submissions'));
    writeFileSync(join(folder, 'grading.config.json'), JSON.stringify(CONFIG));
    expect((await grade('alone/run')).exitCode).toBe(0);
  });

  afterEach(async () => {
    await Promise.all([...children].map(kill));
    children.clear();
  });

  async function expectGradesOfOneMachine(grader: Started, out: string): Promise<void> {
    expect(await grader.exitCode, grader.output()).toBe(0);
    expect(gradesOf(out)).toBe(gradesOf('alone/run'));
  }

  test.each(['SIGSTOP', 'SIGKILL'] as const)(
    'the job of a worker that gets %s goes to another, and the grades are those of a run without a queue',
    async (signal) => {
      await startRedis();
      const [victim, grader] = await Promise.all([startWorker(), startGrader(`${signal}/run`)]);
      await stopAtWork(victim);
      victim.child.kill(signal);
      // The stopped worker still has its connection.
      await expect.poll(grader.output).toContain('no worker is connected');
      await startWorker();
      await expectGradesOfOneMachine(grader, `${signal}/run`);
    },
  );

  test('a Redis that is restarted without its data gets the jobs and their code again', async () => {
    const redis = await startRedis();
    const [worker, grader] = await Promise.all([startWorker(), startGrader('restarted/run')]);
    await stopAtWork(worker);
    await kill(redis);
    worker.child.kill('SIGCONT');
    for (const { output } of [worker, grader]) await expect.poll(output).toContain('lost the connection');
    await startRedis();
    await expectGradesOfOneMachine(grader, 'restarted/run');
    for (const { output } of [worker, grader])
      expect(output().match(/lost the connection|Error:|^ +at /gm)).toHaveLength(1);
  });

  test('a wrong or missing password is told as such, and a right one may have any character', async () => {
    const password = 's3/c@r%e#t';
    await startRedis('--requirepass', password);
    const errors = [];
    for (const login of ['', `:${password}x@`]) {
      const { stderr } = await labs(['worker', '--redis', url.replace('//', `//${login}`), '--allow-weaker-sandbox']);
      errors.push(
        stderr
          .split('\n')[0]
          ?.replace(`:${port}`, ':PORT')
          .replace(/(NOAUTH|WRONGPASS).*/, '$1'),
      );
    }
    expect(errors).toEqual([
      'error: Redis at redis://127.0.0.1:PORT needs a password: NOAUTH',
      'error: Redis at redis://:…@127.0.0.1:PORT refuses the user name or the password: WRONGPASS',
    ]);
    const worker = await startWorker({}, url.replace('//', `//:${password}@`));
    expect(worker.output()).toContain(`works for redis://:…@127.0.0.1:${port},`);
  });

  test('code that Redis has lost is sent again', async () => {
    await startRedis();
    const grader = await startGrader('evicted/run');
    await expect.poll(() => ask('keys', 'bull:*:wait')).not.toBe('');
    expect(ask('del', ...ask('keys', 'labs:code:*').split('\n'))).toBe('4');
    await startWorker();
    await expectGradesOfOneMachine(grader, 'evicted/run');
  });

  test('a worker that cannot write stops and is named, another does its jobs, and no result stays', async () => {
    await startRedis();
    const broken = await startWorker();
    execFileSync('prlimit', ['--pid', String(broken.child.pid), '--fsize=0']);
    const grader = await startGrader('disk/run');
    expect(await broken.exitCode).toBe(3);
    expect(broken.output()).toMatch(/takes no more jobs: cannot write/);
    await startWorker();
    await expectGradesOfOneMachine(grader, 'disk/run');
    expect(grader.output().match(/\(process \d+\) is broken/g)).toEqual([`(process ${broken.child.pid}) is broken`]);
    expect(
      ask('keys', 'bull:*')
        .split('\n')
        .filter((key) => !/:(id|meta|marker|stalled-check)$/.test(key)),
    ).toEqual([]);
  });

  test('a worker that fails at jobs which another can do is told to stop', async ({ onTestFinished }) => {
    await startRedis();
    const connection = await Connection.open(url);
    onTestFinished(() => connection.redis.disconnect());
    const reason = new Promise<string>((onBroken) => {
      const isolationOf = () => {
        throw new Error('the sandbox is gone');
      };
      const tools = { labs: labsVersion(), go: undefined };
      const options = { connection, tools, jobs: 1, codeFolder: folderWith({}), isolationOf, onDone() {} };
      const worker = new QueueWorker({
        ...options,
        onBroken: (text) => void worker.close().then(() => onBroken(text)),
      });
    });
    await startWorker();
    const grader = await startGrader('sandbox/run');
    await expectGradesOfOneMachine(grader, 'sandbox/run');
    expect(await reason).toBe('it fails at jobs that others can do: the sandbox is gone');
    expect(grader.output()).toContain(`(process ${process.pid}) is broken`);
  });

  test('a queue that has lost its list of jobs ends the grader, and the next start adds them again', async () => {
    await startRedis();
    const grader = await startGrader('unlisted/run');
    await expect.poll(() => ask('del', `bull:labs-${labsVersion()}:wait`)).toBe('1');
    expect(await grader.exitCode).toBe(2);
    expect(grader.output()).toContain('has lost jobs from its queue');
    await startWorker();
    await expectGradesOfOneMachine(await startGrader('unlisted/run'), 'unlisted/run');
  });

  test('every key expires from its first write', async ({ onTestFinished }) => {
    await startRedis();
    const connection = await Connection.open(url);
    const worker = new connection.bullmq.Worker('jobs', null, { connection: connection.redis });
    onTestFinished(() => worker.close(true).finally(() => connection.redis.disconnect()));
    const expectExpiry = (state: string) => {
      expect(ask('keys', '*')).toContain(`bull:jobs:${state}`);
      expect(keysWithoutExpiry()).toEqual([]);
    };
    await connection.queue('jobs').addBulk([{ name: 'job', data: 1 }]);
    expectExpiry('wait');
    const job = await worker.getNextJob('token');
    expectExpiry('active');
    await job.moveToCompleted(2, 'token', false);
    expectExpiry('completed');
  });

  test('a grader that is killed finds what has been done meanwhile, and leaves nothing for ever', async () => {
    await startRedis();
    const first = await startGrader('resumed/run');
    await expect.poll(() => ask('keys', 'bull:*:wait')).not.toBe('');
    await expect.poll(keysWithoutExpiry).toEqual([]);
    await kill(first);
    await startWorker();
    await expect.poll(() => ask('keys', 'bull:*:completed')).not.toBe('');
    await expect.poll(keysWithoutExpiry).toEqual([]);
    await expectGradesOfOneMachine(await startGrader('resumed/run'), 'resumed/run');
  });

  test('Ctrl-C ends a grader and a worker whose Redis is gone', async () => {
    const redis = await startRedis();
    const [worker, grader] = await Promise.all([startWorker(), startGrader('gone/run')]);
    await stopAtWork(worker);
    await kill(redis);
    worker.child.kill('SIGCONT');
    for (const { child, output } of [worker, grader]) {
      await expect.poll(output).toContain('lost the connection');
      child.kill('SIGINT');
    }
    expect([await worker.exitCode, await grader.exitCode]).toEqual([0, 130]);
  });

  describe('the staff’s solution', () => {
    const MARK = 'only the staff know this';
    const trialArgs = (solution: string, out: string) => [
      packagePath('bin', 'labs.js'),
      ...`grade submissions --parts 3A --out ${out} --redis ${url} --solution ${solution}`.split(' '),
    ];

    function marked(member: ClassMember): string {
      const path = join(folderWith({}), 'solution');
      member.write(path);
      appendFileSync(join(path, 'raft.ts'), `\nglobalThis.mark = '${MARK}';\n`);
      return path;
    }

    /** The environment of a machine, and the files in its cache and its temporary folder that have the solution. */
    function machine() {
      const disk = folderWith({ 'tmp/empty': '' });
      const hasMark = (file: string) => orNothing(() => readFileSync(join(disk, file)).includes(MARK));
      return {
        env: { TMPDIR: join(disk, 'tmp'), XDG_CACHE_HOME: disk },
        copies: () => filesBelow(disk).filter(hasMark),
      };
    }

    test.each([
      ['passes', correctMembers(REFERENCE, 1)[0], 0],
      ['fails', buggyMembers(REFERENCE, ['2A'])[0], 2],
    ])('leaves Redis and the worker’s disk when it %s', async (fate, member, exitCode) => {
      const { env, copies } = machine();
      await startRedis();
      await startWorker(env);
      const grader = await start(process.execPath, trialArgs(marked(member), `${fate}/run`), /trying your/, env);
      await expect.poll(() => ask('keys', 'labs:solution:*')).not.toBe('');
      await expect.poll(grader.output).toMatch(/grading into|error:/);
      expect(ask('keys', 'labs:solution:*')).toBe('');
      expect(await grader.exitCode, grader.output()).toBe(exitCode);
      expect(ask('keys', 'labs:code:*').split('\n').filter(Boolean)).toHaveLength(exitCode === 0 ? 4 : 0);
      await expect.poll(copies).toEqual([]);
    });

    test('leaves Redis with its jobs at Ctrl-C, and expires if the grader is killed', async () => {
      await startRedis();
      const args = trialArgs(marked(correctMembers(REFERENCE, 1)[0]), 'stopped/run');
      const stopWith = async (signal: NodeJS.Signals) => {
        const grader = await start(process.execPath, args, /no worker is connected/);
        grader.child.kill(signal);
        return grader.exitCode;
      };
      expect(await stopWith('SIGINT')).toBe(130);
      expect([ask('keys', 'labs:solution:*'), ask('keys', 'bull:*:wait')]).toEqual(['', '']);
      await stopWith('SIGKILL');
      expect(ask('keys', 'labs:solution:*')).not.toBe('');
      await expect.poll(() => ask('keys', 'labs:solution:*')).toBe('');
    });
  });

  test('a Redis without memory ends the grader with that reason', async () => {
    await startRedis('--maxmemory', '1');
    const grader = await startGrader('full/run');
    expect(await grader.exitCode).toBe(2);
    await expect.poll(grader.output).toMatch(/error: Redis at \S+ has no memory left/);
  });

  test.skipIf(!hasGo())(
    'only a worker with the Go of the run takes its jobs, and no other Go goes on with it',
    async () => {
      const { version, root } = findToolchain();
      const otherGo = withGo(`'${join(root, 'bin', 'go')}' "$@" | sed '1s/.*/go1.27.99/'`);
      const parts = { '3A': { points: 1, tests: { '3A/initial-election': 1 } } };
      writeFileSync(join(folder, 'one-test.json'), JSON.stringify({ ...CONFIG, parts }));
      const config = ['--config', 'one-test.json'];
      cpSync(packagePath('reference', 'go', 'src'), join(folder, 'in-go', 'ann', 'src'), { recursive: true });
      await startRedis();
      const unfit = await Promise.all([startWorker(otherGo), startWorker(withGo('exit 1'))]);
      const grader = await startGrader('go-run', 'in-go', ...config);
      await expect.poll(grader.output).toContain('no worker is connected');
      for (const words of ['and Go 1.27.99', 'and no Go', `and Go ${version}`])
        expect(grader.output()).toContain(words);
      await startWorker();
      expect(await grader.exitCode, grader.output()).toBe(0);
      expect(unfit.map(({ output }) => output().includes('3A/'))).toEqual([false, false]);
      expect(JSON.parse(gradesOf('go-run'))).toMatchObject({
        run: { goVersions: [version] },
        submissions: [{ score: 1 }],
      });

      writeFileSync(join(folder, 'in-go', 'ann', 'src', 'raft', 'more.go'), 'package raft\n');
      const args = ['grade', 'in-go', '--parts', '3A', '--out', 'go-run', '--allow-weaker-sandbox', ...config];
      const { exitCode, stderr } = await labs(args, { cwd: folder, env: otherGo });
      expect(`${exitCode} ${withoutNotes(stderr)}`).toContain(
        `2 error: the run was graded with Go ${version}, but this machine has Go 1.27.99`,
      );
    },
  );
});

test('an address where no Redis answers, or that is none, is explained', async () => {
  const port = await freePort();
  writeClass(correctMembers(REFERENCE, 1), join(folder, 'one'));
  const errors = [];
  for (const address of [`redis://user:secret@127.0.0.1:${port}`, 'localhost:6379']) {
    const grader = await labs(['grade', 'one', '--parts', 'raft/election', '--out', 'nowhere', '--redis', address], {
      cwd: folder,
    });
    const worker = await labs(['worker', '--redis', address, '--allow-weaker-sandbox'], { cwd: folder });
    expect([worker.exitCode, worker.stderr]).toEqual([grader.exitCode, withoutNotes(grader.stderr)]);
    errors.push(`${worker.exitCode} ${worker.stderr.replaceAll(String(port), 'PORT').trimEnd()}`);
  }
  expect(errors).toMatchInlineSnapshot(`
    [
      "2 error: no Redis answers at redis://user:…@127.0.0.1:PORT: connect ECONNREFUSED 127.0.0.1:PORT
    hint:  check that Redis is running and can be reached from this machine; rediss:// is for a server with TLS",
      "2 error: --redis expects the address of a Redis server, but got 'localhost:6379'
    hint:  an address is redis://HOST:6379, or rediss://HOST:6379 with TLS",
    ]
  `);
});
