import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

interface TestOfReport {
  id: string;
  status: string;
  digest: string;
}

const REFERENCE = packagePath('reference', 'go');

/** `labs test` in a folder of the Go reference, as a student types it. */
async function run(folder: string, ...args: string[]): Promise<TestOfReport[]> {
  return runIn({ root: REFERENCE }, folder, ...args);
}

async function runIn(
  { root, env, note = '' }: { root: string; env?: NodeJS.ProcessEnv; note?: string },
  folder: string,
  ...args: string[]
) {
  const command = ['test', ...args, '--seeds', '1', '--no-race', '--reporter', 'json'];
  const { stdout, stderr } = await labs(command, { cwd: join(root, 'src', folder), env });
  expect(stderr).toBe(note);
  const { parts } = JSON.parse(stdout) as { parts: { tests: TestOfReport[] }[] };
  return parts.flatMap(({ tests }) => tests).map(({ id, status, digest }) => ({ id, status, digest }));
}

function copyOfReference(): string {
  const root = join(mkdtempSync(join(tmpdir(), 'labs-go-')), 'elsewhere');
  cpSync(REFERENCE, root, { recursive: true });
  return root;
}

describe.skipIf(!hasGo())('the Go reference', () => {
  test('is tested from inside its folder, with the same digests in the other host on what looks like another machine', async () => {
    const here = await run('raft', '2B', '--test', 'agree');
    expect(here.map(({ id, status }) => [id, status])).toEqual([
      ['2B/basic-agree', 'passed'],
      ['2B/fail-agree', 'passed'],
      ['2B/fail-no-agree', 'passed'],
    ]);
    const root = copyOfReference();
    const cache = execFileSync('go', ['env', 'GOCACHE'], { encoding: 'utf8' }).trim();
    const settings = { GOGC: '20', GOFLAGS: '-race', GODEBUG: 'randautoseed=0', TZ: 'Asia/Tokyo', LC_ALL: 'C' };
    const { PATH, XDG_CACHE_HOME } = process.env;
    const unset = Object.fromEntries(Object.keys(process.env).map((name) => [name, undefined]));
    const env = { ...unset, PATH, XDG_CACHE_HOME, HOME: root, GOCACHE: cache, ...settings };
    const note = 'note: unlike go test, the simulation ignores GODEBUG=randautoseed=0 and GOGC=20 and TZ=Asia/Tokyo\n';
    expect(await runIn({ root, env, note }, '.', '2B', '--test', 'agree', '--host', 'process')).toEqual(here);
  });

  test('has the labs since 2025 on the same Raft, in the layout of their hand-outs', async () => {
    const root = join(mkdtempSync(join(tmpdir(), 'labs-go-')), '6.5840');
    execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), root]);
    // A parameter for the student's own tester.
    const server = join(root, 'src', 'shardkv1', 'shardgrp', 'server.go');
    const text = readFileSync(server, 'utf8');
    writeFileSync(server, text.replace('maxraftstate int) []any', 'maxraftstate int, log func(string)) []any'));
    const note =
      'note: shardgrp.StartServerShardGrp has more parameters than MIT’s. Our tests pass zero values for them, so correct code may fail\n';
    const results = await runIn({ root, note }, 'kvraft1', 'TestBasic4A', 'TestSnapshotRPC4C', 'TestJoinBasic5A');
    expect(results.map(({ id, status }) => [id, status])).toEqual([
      ['4A/basic', 'passed'],
      ['4C/snapshot-rpc', 'passed'],
      ['5A/join-basic', 'passed'],
    ]);

    const controller = join(root, 'src', 'shardkv1', 'shardctrler', 'shardctrler.go');
    const run5A = async () => (await runIn({ root, note }, 'shardkv1', 'TestJoinBasic5A'))[0]?.status;
    const edit = (path: string, change: (text: string) => string) => {
      const text = readFileSync(path, 'utf8');
      expect(change(text)).not.toBe(text);
      writeFileSync(path, change(text));
    };
    // The first hand-outs of 2025: Query returns a version, too.
    edit(join(root, 'src', 'shardkv1', 'client.go'), (text) => text.replace('config = ck.sck.', 'config, _ = ck.sck.'));
    edit(controller, (text) =>
      text
        .replace(/Query\(\) (\S+) \{\s+cfg, _ := (.*)\s+return cfg/, 'Query() ($1, rpc.Tversion) {\nreturn $2')
        .replace('if sck.Query().', 'if cfg, _ := sck.Query(); cfg.'),
    );
    // A shard group may use Lab 4's package, whose server names a constant of the tester's file.
    const imports = 'package shardgrp\n\nimport "6.824/kvraft1"\n\nconst _ = kvraft.Gid\n';
    writeFileSync(join(root, 'src', 'shardkv1', 'shardgrp', 'lab4.go'), imports);
    expect(await run5A()).toBe('passed');
    // The optional last part of Lab 5, switched off: the servers of Lab 4 would never answer.
    const kvraft = join(root, 'src', 'kvraft1', 'server.go');
    edit(kvraft, (text) => text.replace(') Get(', ') Read('));
    edit(controller, (text) => text.replace('import (', 'import (\n_ "6.824/kvraft1"'));
    expect(await run5A()).toBe('passed');
    edit(kvraft, (text) => text.replace(') Read(', ') Get('));
    // The same part, switched on.
    edit(controller, (text) =>
      text
        .replace('6.824/kvsrv1"', '6.824/kvraft1"')
        .replace(/kvsrv\.MakeClerk\(clnt, (.*GRP0), 0\)\)/, 'kvraft.MakeClerk(clnt, []string{$1, 0), $1, 1), $1, 2)})'),
    );
    expect(await run5A()).toBe('passed');
  });

  test('has its syntax error reported as such in a layout without a module', async () => {
    const src = join(copyOfReference(), 'src');
    rmSync(join(src, 'go.mod'));
    for (const file of readdirSync(src, { recursive: true, encoding: 'utf8' })) {
      const path = join(src, file);
      if (file.endsWith('.go')) writeFileSync(path, readFileSync(path, 'utf8').replace(/"6\.824\/(\w+)"/g, '"../$1"'));
    }
    appendFileSync(join(src, 'raft', 'raft.go'), 'func broken( {\n');
    const { stderr } = await labs(['test', '2A', '--course', '2022'], { cwd: src });
    expect(stderr).toMatch(/raft\.go:\d+:\d+: syntax error/);
  });

  test('is tested in the layout of 2020, too: no module, masters, and snapshots that are the service’s own business', async () => {
    const root = copyOfReference();
    const src = join(root, 'src');
    rmSync(join(src, 'go.mod'));
    renameSync(join(src, 'shardctrler'), join(src, 'shardmaster'));
    const rewrite = (change: (text: string) => string) => {
      for (const file of readdirSync(src, { recursive: true, encoding: 'utf8' })) {
        if (file.endsWith('.go')) writeFileSync(join(src, file), change(readFileSync(join(src, file), 'utf8')));
      }
    };
    rewrite((text) =>
      text
        .replace(/"6\.824\/(\w+)"/g, '"../$1"')
        .replaceAll('shardctrler', 'shardmaster')
        .replaceAll('MakeCoordinator', 'MakeMaster')
        .replaceAll('SnapshotValid', 'UseSnapshot')
        .replace(/\bSnapshot\(/g, 'Compact('),
    );
    const results = await runIn({ root }, '.', '2B/basic-agree', '3B/snapshot-rpc', '4B/snapshot');
    expect(results.map(({ id, status }) => [id, status])).toEqual([
      ['2B/basic-agree', 'passed'],
      ['3B/snapshot-rpc', 'passed'],
      ['4B/snapshot', 'passed'],
    ]);

    const expectHintAtSyntax = async () => {
      const broken = join(src, 'raft', 'broken.go');
      const [path] = readFileSync(join(src, 'raft', 'raft.go'), 'utf8').match(/"[./]*labrpc"/);
      writeFileSync(broken, `package raft\nimport ${path}\nfunc broken(*labrpc.ClientEnd) {`);
      expect((await labs(['test', '2B/basic-agree'], { cwd: src })).stderr).toMatch(/broken\.go.*syntax error/s);
      rmSync(broken);
    };
    await expectHintAtSyntax();

    // In 2017 messages to the service had other fields, and packages were imported by their names alone.
    rewrite((text) =>
      text
        .replaceAll('"../', '"')
        .replace(/CommandValid( bool\n|: true, )/g, '')
        .replaceAll('CommandIndex', 'Index'),
    );
    expect((await runIn({ root }, '.', '3B/snapshot-rpc'))[0]?.status).toBe('passed');
    await expectHintAtSyntax();
  });

  test('its workers survive crashes, with the same digests in both hosts', async () => {
    const here = await run('mr', '1/crash', '1/crash-in-write');
    expect(here.map(({ status }) => status)).toEqual(['passed', 'passed']);
    expect(await run('mr', '1/crash', '1/crash-in-write', '--host', 'process')).toEqual(here);
  });

  test('what the course’s one process and its tester accept is accepted, also in strict isolation', async () => {
    const root = copyOfReference();
    const edit = (file: string, pairs: Record<string, string>, more: string) => {
      const path = join(root, 'src', file);
      const changed = Object.entries(pairs).reduce(
        (text, [from, to]) => text.replace(from, to),
        readFileSync(path, 'utf8'),
      );
      writeFileSync(path, `${changed}\n${more}\n`);
    };
    // Clerks that a variable of their package numbers, and results that nobody asks for.
    edit(
      'kvraft/client.go',
      { 'rsm.NewOpId()': 'rsm.OpId{ClientId: number()}', ') Append(': ') add(' },
      `var clerks int64
func number() int64 { clerks++; return clerks }
func (ck *Clerk) Append(key, value string) string { ck.add(key, value); return value }`,
    );
    edit(
      'raft/snapshot.go',
      { ') Snapshot(': ') trim(' },
      'func (rf *Raft) Snapshot(index int, snapshot []byte) bool { rf.trim(index, snapshot); return true }',
    );
    const place = { root };
    const results = await runIn(place, 'kvraft', '2D/snapshot-basic', '3A/unreliable-one-key', '--strict-isolation');
    expect(results.map(({ status }) => status)).toEqual(['passed', 'passed']);
  });
});
