import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { ZipFile } from 'yazl';
import { packagePath } from '../../../../src/base/package-path.ts';
import { changedReference, resultIn } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

const TEST = ['2A/initial-election'];
const IN_SANDBOX = [...TEST, '--host', 'process'];
const VERSION = 'v1.0.0';

/** A hand-out that needs a module, and the environment of a machine whose proxy, a folder, has that module. */
async function handoutWith(module: string) {
  const machine = mkdtempSync(join(tmpdir(), 'labs-proxy-'));
  const versions = join(machine, 'proxy', module, '@v');
  mkdirSync(versions, { recursive: true });
  const zip = new ZipFile();
  zip.addBuffer(Buffer.from('package ids\n\nconst First = 1\n'), `${module}@${VERSION}/ids.go`);
  zip.end();
  writeFileSync(join(versions, `${VERSION}.zip`), await buffer(zip.outputStream));
  writeFileSync(join(versions, `${VERSION}.mod`), `module ${module}\n`);
  writeFileSync(join(versions, `${VERSION}.info`), JSON.stringify({ Version: VERSION }));
  const src = changedReference({
    'go.mod': `module 6.824\n\ngo 1.19\n\nrequire ${module} ${VERSION}\n`,
    'raft/ids.go': `package raft\n\nimport ids "${module}"\n\nvar _ = ids.First\n`,
    // The hand-outs import packages that they do not have.
    'main/viewd.go': 'package main\n\nimport _ "6.824/viewservice"\n',
  });
  const GOPROXY = pathToFileURL(join(machine, 'proxy')).href;
  return { src, env: { GOPROXY, GOMODCACHE: join(machine, 'modules'), GOSUMDB: 'off', GOFLAGS: '-modcacherw' } };
}

describe.skipIf(!hasGo())('code that works with go test works here', () => {
  test('a common module is downloaded, also for a sandbox', async () => {
    const { src, env } = await handoutWith('github.com/google/uuid');
    await expect(resultIn(src, TEST, { ...env, GOPROXY: 'off' })).rejects.toThrow('cannot be downloaded');
    expect((await resultIn(src, IN_SANDBOX, env)).status).toBe('passed');
  });

  test('a module that only tests import is not needed', async () => {
    const { src, env } = await handoutWith('github.com/google/uuid');
    appendFileSync(join(src, 'go.mod'), 'require example.org/assert v1.0.0\n');
    writeFileSync(join(src, 'raft', 'ids_test.go'), 'package raft\n\nimport _ "example.org/assert"\n');
    expect((await resultIn(src, TEST, env)).status).toBe('passed');
  });

  test('any other module is handed in by the command that the error names', async () => {
    const { src, env } = await handoutWith('example.org/ids');
    expect(await resultIn(src, IN_SANDBOX, env)).toMatchObject({
      status: 'inconclusive',
      failure: { hint: expect.stringContaining('`go mod vendor -e`') },
    });
    const go = (...args: string[]) =>
      execFileSync('go', args, { cwd: src, env: { ...process.env, ...env }, stdio: 'pipe' });
    go('get', `example.org/ids@${VERSION}`);
    go('mod', 'vendor', '-e');
    expect((await resultIn(src, IN_SANDBOX, env)).status).toBe('passed');
  });

  test('of files for several systems, those for Linux are compiled, and keep their names and lines', async () => {
    const src = changedReference({
      'go.mod': 'module 6.824\n\ngo 1.19\n\nreplace 6.824 => /elsewhere\n',
      'raft/raft.go': ['go rf.ticker()', 'system()'],
      'raft/os_darwin.go': 'package raft\n\nfunc system() {}\n',
      'raft/os_linux.go': 'package raft\n\nfunc system() { panic(name) }\n',
      'raft/name.go': '//go:build linux || darwin\n\npackage raft\n\nconst name = "Unix"\n',
      'raft/other-name.go': '//go:build !linux && !darwin\n\npackage raft\n\nconst name = "other"\n',
    });
    const { failure } = await resultIn(src, TEST);
    expect([failure?.actual, failure?.stack[0]]).toEqual(['panic: Unix', 'at raft.system (raft/os_linux.go:3)']);
  });

  test('a large table does no harm, in the sandbox as outside', async () => {
    const src = changedReference({
      'raft/seen.go': 'package raft\n\nvar seen [80 << 20]byte\n\nfunc init() { seen[randomElectionTimeout()%9]++ }\n',
    });
    expect(await Promise.all([TEST, IN_SANDBOX].map(async (args) => (await resultIn(src, args)).status))).toEqual([
      'passed',
      'passed',
    ]);
  });
});

test.skipIf(!hasGo())(
  'the strategy goroutines gives a receiver its turn before the sender, which the usual order never does',
  async () => {
    const src = changedReference({
      'raft/race.go': `package raft

func init() {
	for i := 0; i < 5; i++ {
		ready, wake, isSeen := make(chan bool), make(chan bool), false
		go func() { close(ready); <-wake; isSeen = true }()
		<-ready
		wake <- true
		if isSeen {
			panic("the receiver was first")
		}
	}
}
`,
    });
    expect((await resultIn(src, TEST)).status).toBe('passed');
    const command = [packagePath('bin', 'labs.js'), 'replay', `${TEST}@1~goroutines.1`];
    expect(spawnSync(process.execPath, command, { cwd: src, encoding: 'utf8' }).stdout).toContain(
      'the receiver was first',
    );
  },
);

test.skipIf(!hasGo())('a Raft that calls rand.Seed loses no effects if the order of goroutines is drawn', async () => {
  const src = changedReference({
    'raft/raft.go': ['go rf.ticker()', 'go rf.ticker()\n\tgo rf.callAfterSeeding()'],
    'raft/seeding.go': `package raft

import (
	"math/rand"
	"time"
)

func (rf *Raft) callAfterSeeding() {
	for i := 0; i < 8; i++ {
		watchdog := time.AfterFunc(2*time.Second, func() { panic("the call never returned") })
		rand.Seed(time.Now().UnixNano())
		time.Sleep(15 * time.Millisecond)
		rf.peers[(rf.me+1)%len(rf.peers)].Call("Raft.RequestVote", &RequestVoteArgs{Term: -1}, &RequestVoteReply{})
		watchdog.Stop()
	}
}
`,
  });
  const command = [packagePath('bin', 'labs.js'), 'replay', `${TEST}@1~goroutines.1`];
  expect(spawnSync(process.execPath, command, { cwd: src, encoding: 'utf8' }).stdout).toContain('1 passed, 0 failed');
});

test.skipIf(!hasGo())('a failing MapReduce gets no warning of labgob, which net/rpc does not use', async () => {
  const src = changedReference({
    'mr/rpc.go': ['\tNReduce int\n', '\tNReduce int\n\tmu sync.Mutex\n', '\t"strconv"\n', '\t"strconv"\n\t"sync"\n'],
    'mr/worker.go': ['"%v %v\\n", key, reducef', '"%v: %v\\n", key, reducef'],
  });
  const { status, failure } = await resultIn(src, ['1/wc']);
  expect(status).toBe('failed');
  expect(JSON.stringify(failure)).not.toMatch(/labgob|capitalize/);
});
