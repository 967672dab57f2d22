import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { COORDINATOR_RENAMES, OUTPUT_IN_MESSAGES } from '../../../scripts/soak/committing-coordinators.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { type Changes, changedReference, resultIn } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

const PATCHES = packagePath('tests', 'go', 'mapreduce');

const run = (src: string, name = 'wc', year = '2022') => resultIn(src, [`1/${name}`, '--course', year, '--jobs', '1']);

const DIAL = 'rpc.DialHTTP("unix", socketName())';
const SERVE = 'go http.Serve(listener, nil)';

/** Correct solutions that use more of the network than the hand-out. */
const NETWORKS: Record<string, Changes> = {
  'an http.Server with a ServeMux, over TCP': {
    'mr/coordinator.go': [
      'net.Listen("unix", socketName())',
      'net.Listen("tcp", ":1234")',
      SERVE,
      `server, mux := rpc.NewServer(), http.NewServeMux()
      server.RegisterName("Coordinator", c)
      mux.Handle("/job", server)
      go (&http.Server{Handler: mux, ReadHeaderTimeout: time.Second}).Serve(listener)`,
    ],
    'mr/rpc.go': [DIAL, 'rpc.DialHTTPPath("tcp", "localhost:1234", "/job")'],
  },
  'RPCs in JSON': {
    'mr/coordinator.go': [
      '"net/http"',
      '"net/rpc/jsonrpc"',
      SERVE,
      'go func() { for { conn, _ := listener.Accept(); go jsonrpc.ServeConn(conn) } }()',
    ],
    'mr/rpc.go': ['"net/rpc"', '"net/rpc/jsonrpc"', 'rpc.DialHTTP(', 'jsonrpc.Dial('],
  },
  'an Accept loop, and a deadline in another package': {
    'mr/coordinator.go': [
      '"net/http"',
      '',
      SERVE,
      'go func() { for { conn, _ := listener.Accept(); go rpc.ServeConn(conn) } }()',
    ],
    'mr/rpc.go': ['"net/rpc"', '"6.824/mr/wire"', DIAL, 'wire.Dial(socketName())'],
    'mr/wire/wire.go': `package wire
import ("net"; "net/rpc"; "time")
func Dial(path string) (*rpc.Client, error) {
  conn, err := (&net.Dialer{Timeout: time.Second}).Dial("unix", path)
  if err != nil { return nil, err }
  return rpc.NewClient(conn), conn.SetDeadline(time.Now().Add(time.Minute))
}`,
  },
};

/** Solutions whose workers never reach the coordinator on a real machine. */
const UNREACHABLE: Record<string, Changes> = {
  'forgets rpc.HandleHTTP': { 'mr/coordinator.go': ['rpc.HandleHTTP()', ''] },
  'dials an HTTP server without HTTP': { 'mr/rpc.go': ['rpc.DialHTTP(', 'rpc.Dial('] },
  'names its socket after the process': { 'mr/rpc.go': ['os.Getuid()', 'os.Getpid()'] },
};

describe.skipIf(!hasGo())('MapReduce in Go', () => {
  // The first lines of a patch have its verdict with the course's tester.
  test.each(readdirSync(PATCHES))('%s has its native verdict', async (name) => {
    const [, year, verdict] = /course: (\d+)\n# expect: (\w+)/.exec(readFileSync(join(PATCHES, name), 'utf8')) ?? [];
    const src = changedReference({});
    execFileSync('git', ['apply', join(PATCHES, name)], { cwd: dirname(src) });
    expect((await run(src, 'wc', year)).status).toBe(`${verdict}ed`);
  });

  test.each(Object.entries(NETWORKS))('%s passes the tests with crashes and lost replies', async (_, changes) => {
    const src = changedReference(changes);
    expect(await Promise.all(['crash', 'lost-reply'].map(async (name) => (await run(src, name)).status))).toEqual([
      'passed',
      'passed',
    ]);
  });

  test.each([
    ['renames its workers’ files', COORDINATOR_RENAMES],
    ['gets all output in messages', OUTPUT_IN_MESSAGES],
  ])('a coordinator that %s passes the tests that aim at files', async (_, changes) => {
    const src = changedReference(changes);
    for (const name of ['late-map', 'crash-in-write']) expect((await run(src, name)).failure, name).toBeNull();
  });

  test.each(Object.entries(UNREACHABLE))('a solution that %s fails', async (_, changes) => {
    expect((await run(changedReference(changes))).failure?.message).toContain('did not finish');
  });

  test('a coordinator is not blamed if workers skip a reassigned task, and never report it', async () => {
    const skip = 'if _, err := os.Stat(fmt.Sprintf("mr-out-%d", next.Number)); err == nil { task = Task{}; continue }';
    const cwd = changedReference({ 'mr/worker.go': ['runReduce(next, reducef)', `${skip}; runReduce(next, reducef)`] });
    const { stdout } = await labs(['test', '1/crash-in-write', '--course', '2022', '--seeds', '1'], { cwd });
    expect(stdout).toContain('the coordinator did not exit, although the job’s output is complete');
    expect(stdout).not.toMatch(/does not reassign|no other worker started/);
  });

  test('if a coordinator lets idle workers block, the story is that of the first task that it never reassigns', async () => {
    const cwd = changedReference({ 'mr/coordinator.go': ['*task = idle', ''] });
    const { stdout } = await labs(['explain', '1/crash@1', '--course', '2022', '--all'], { cwd });
    expect(stdout).toMatch(
      /^The history of the task:.*gives worker 2 .*crash worker 2.*has not reassigned it:.*tasks\[number\] == idle \{ +→ no/ms,
    );
  });

  test('a job that needs another program gets no verdict', async () => {
    const src = changedReference({
      'mr/worker.go': [
        '"os"',
        '"os"; "os/exec"',
        'os.Rename(file.Name(), name)',
        'exec.Command("mv", file.Name(), name).Run()',
      ],
    });
    expect(await run(src)).toMatchObject({
      status: 'inconclusive',
      failure: { message: expect.stringContaining('os/exec') },
    });
  });

  test.each([
    ['loads the plugin itself gets no verdict', 'load(os.Args[1])', 'inconclusive', 'uses plugins'],
    ['only has an unused copy of loadPlugin fails', 'panic("its own")', 'crashed', 'its own'],
  ])('a worker that %s', async (_, statement, status, text) => {
    const src = changedReference({
      'mr/load.go':
        'package mr\nimport "plugin"\nfunc load(name string) { p, _ := plugin.Open(name); f, _ := p.Lookup("Map"); f.(func())() }',
      'mr/worker.go': ['runMap(next, mapf)', `${statement}; runMap(next, mapf)`],
    });
    expect(await run(src)).toMatchObject({ status, failure: { message: expect.stringContaining(text) } });
  });

  test('a system call that only Linux has gives no verdict, and a mistyped one does not compile', async () => {
    const using = (name: string) =>
      changedReference({ 'mr/lock.go': `package mr\nimport "syscall"\nvar _ = syscall.${name}` });
    expect((await run(using('Flock'))).status).toBe('inconclusive');
    await expect(run(using('Flok'))).rejects.toThrow('the submission does not compile');
  });
});
