import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { whyNoNativeMachine } from '../../../src/languages/go/build/go-test/machines.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { gradesIn } from '../../example-class.ts';
import { hasGo } from '../../go/has-go.ts';
import { HAS_SANDBOX } from '../../hostile/grade-hostile.ts';
import { commit, judged } from '../../pull-requests/repository.ts';
import { freePort, hasRedis } from '../../redis.ts';

const CONFIG = { version: 1, handout: 'handout', studentFiles: ['kv/kv.go'], hidden: ['TestWork'] };
const FILES = {
  'grading.config.json': JSON.stringify(CONFIG),
  'real.json': JSON.stringify({ ...CONFIG, realClock: ['kv'] }),
  'handout/go.mod': 'module school\n',
  'handout/kv/logs/.gitkeep': '',
  'handout/kv/kv.go': 'package kv\nconst Answer = 42\n',
  'handout/kv/kv_test.go': `package kv
import ("crypto/sha256"; "os"; "testing"; "time")
func TestWrite(t *testing.T) { if err := os.WriteFile("logs/a", nil, 0600); err != nil { t.Fatal(err) } }
func TestAnswer(t *testing.T) { if Answer != 42 { t.Fatal("wrong") } }
func TestRead(t *testing.T) { if _, err := os.ReadFile("logs/a"); err != nil { t.Fatal("no log") } }
func TestWork(t *testing.T) {
	start := time.Now()
	if sha256.Sum256(make([]byte, 32<<20)); time.Since(start) < time.Millisecond { t.Fatal("a secret") }
}
`,
  'class/ann/kv/kv.go': 'package kv\nconst Answer = 41\n',
};
const REFEREED = ['passed', 'failed', 'incomplete', 'incomplete'];
const PLAIN = ['passed', 'failed', 'passed', 'passed'];

describe.skipIf(!hasGo() || !HAS_SANDBOX || whyNoNativeMachine())(
  'a steady failure that plain Go does not have',
  () => {
    const cwd = folderWith(FILES);
    const run = (command: string) => labs(command.split(' '), { cwd });
    const statusesIn = (out: string) => gradesIn(cwd, out).submissions[0]?.tests.map(({ status }) => status);
    const textOf = (path: string) => readFileSync(join(cwd, path), 'utf8');
    let graded: Awaited<ReturnType<typeof run>>;

    async function start(file: string, args: string[], ready: string): Promise<() => string> {
      const child = spawn(file, args, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
      onTestFinished(() => void child.kill('SIGKILL'));
      let output = '';
      child.stdout.on('data', (chunk) => (output += chunk));
      await expect.poll(() => output).toContain(ready);
      return () => output;
    }

    beforeAll(async () => {
      graded = await run('grade class --out run');
    });

    test('has no verdict, and the staff get both results and a line for the config', () => {
      expect([graded.exitCode, statusesIn('run')]).toEqual([4, REFEREED]);
      expect(graded.stderr).toContain('as plain Go, but fails in the simulation with 8 of 8 seeds: no log');
      expect(graded.stderr).toContain('"realClock": ["kv"]');
    });

    test('of a hidden test is shown only to the staff', async () => {
      expect(textOf('run/report/submissions/ann.html')).not.toContain('a secret');
      const { exitCode, stdout } = await run('verify run --student ann --real-clock');
      expect(exitCode).toBe(0);
      expect(stdout).toContain('8 of 8 seeds: a secret');
      expect(stdout).toContain('kv/TestWork of ann: failed, now passed');
    });

    test.each(['--config real.json', '--recount --real-clock'])('is settled by a regrade with %s', async (options) => {
      const out = folderWith({});
      expect((await run(`regrade run ${options} --out ${out}`)).exitCode).toBe(0);
      expect(gradesIn(out, '.').submissions[0]?.tests.map(({ status }) => status)).toEqual(PLAIN);
    });

    test('has the same verdicts in labs ci', async () => {
      const ci = (more: string) => run(`ci --submission class/ann ${more}`);
      const statuses = () => JSON.parse(textOf('reports/report.json')).parts[0].tests.map(({ status }) => status);
      const { stdout } = await ci('--reports reports');
      expect(statuses()).toEqual(['passed', 'failed', 'inconclusive', 'inconclusive']);
      expect(stdout).toContain('"realClock": ["kv"]');
      expect(stdout).not.toContain('a secret');
      await ci('--reports reports --config real.json');
      expect(statuses()).toEqual(PLAIN);
    });

    test('is not checked again by a recount', async () => {
      expect((await run('regrade run --recount --out recounted')).stderr).not.toContain('checking');
      expect(statusesIn('recounted')).toEqual(REFEREED);
    });

    test('is found by shards, also after an interruption', async () => {
      for (const index of [1, 2]) await run(`grade class --shard ${index}/2 --out shard-${index}`);
      const journal = textOf('shard-1/journal.jsonl');
      writeFileSync(join(cwd, 'shard-1/journal.jsonl'), journal.slice(0, journal.indexOf('"isPlain"')));
      const merge = () => run('merge-reports shard-1 shard-2 --out merged');
      expect((await merge()).stderr).toContain('the grading is incomplete');
      await run('grade class --shard 1/2 --out shard-1');
      await merge();
      expect(gradesIn(cwd, 'merged').submissions).toEqual(gradesIn(cwd, 'run').submissions);
    });

    test.skipIf(!hasRedis())('is found and settled through a queue', async () => {
      const port = await freePort();
      const url = `redis://127.0.0.1:${port}`;
      await start('redis-server', ['--port', `${port}`, '--bind', '127.0.0.1', '--save', ''], 'Ready to accept');
      const worker = [packagePath('bin', 'labs.js'), 'worker', '--redis', url, '--jobs', '1'];
      const logOfPlain = await start(process.execPath, [...worker, '--real-clock'], 'at a time');
      await run(`grade class --real-clock --redis ${url} --out settled`);
      expect(statusesIn('settled')).toEqual(PLAIN);
      await start(process.execPath, worker, 'at a time');
      await run(`grade class --redis ${url} --out queued`);
      expect(gradesIn(cwd, 'queued').submissions).toEqual(gradesIn(cwd, 'run').submissions);
      expect(logOfPlain()).not.toContain('TestRead failed');
    });
  },
);

test.skipIf(!hasGo() || whyNoNativeMachine())('a withheld failure is compared with the base', async () => {
  const cwd = commit(
    folderWith({
      'go.mod': 'module school\n',
      'kv/kv.go': 'package kv\nconst IsLazy = false\n',
      'kv/kv_test.go': `package kv
import "testing"
var isReady bool
func TestStart(t *testing.T) { isReady = true }
func TestOld(t *testing.T) { if !isReady { t.Fatal("not ready") } }
func TestNew(t *testing.T) { if IsLazy && !isReady { t.Fatal("not ready") } }
`,
    }),
  );
  const { exitCode, ages, stdout } = await judged(cwd, { 'kv/kv.go': ['false', 'true'] });
  expect([exitCode, ages]).toEqual([4, { 'kv/TestOld': 'old', 'kv/TestNew': 'new' }]);
  expect(stdout).toMatch(/Newly failing:\n +kv\/TestNew fails .*\n.*passes when its package runs as plain Go/);
});
