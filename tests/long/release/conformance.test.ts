import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { changeFiles } from '../../../bench/change-files.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { findToolchain } from '../../../src/languages/go/build/toolchain.ts';
import { folderWith, labs } from '../../cli/labs.ts';
import { type Changes, changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

const observations = (output: string) => output.match(/observed \S+: .*;/g) ?? [];

/** Adds the package `conformance` to a module, and gives the package in `folder` a function `observe`. */
function withProbe(module: string, folder: string, changes: Changes): string {
  cpSync(packagePath('tests', 'go', 'conformance'), join(module, 'conformance'), { recursive: true });
  const [, path] = /^module (.*)/m.exec(readFileSync(join(module, 'go.mod'), 'utf8')) ?? [];
  const caller = `package ${folder || 'main'}\nimport "${path}/conformance"\nfunc observe() { conformance.Observe() }\n`;
  changeFiles(module, { [join(folder, 'observe.go')]: caller, ...changes });
  return module;
}

const asTest = () =>
  withProbe(changedReference({}), 'probe', {
    'probe/probe_test.go': 'package probe\nimport "testing"\nfunc TestProbe(*testing.T) { observe() }\n',
  });

const inServer = () =>
  withProbe(changedReference({}), 'raft', {
    'raft/raft.go': ['go rf.ticker()', 'go rf.ticker(); if me == 0 { go observe() }'],
  });

const inCoordinator = () =>
  withProbe(changedReference({}), 'mr', {
    'mr/coordinator.go': ['\tc.serve()', '\tc.mu.Lock(); c.serve(); observe(); c.mu.Unlock()'],
  });

function inGlomers() {
  const module = folderWith({});
  cpSync(packagePath('tests', 'glomers', 'go'), module, { recursive: true });
  return withProbe(module, '', { 'main.go': ['func main() {', 'func main() {\nobserve()'] });
}

const ONE_RUN = '--seeds 1 --jobs 1 --no-race -v';

describe.skipIf(!hasGo())('a program observes time, goroutines, files and sockets as it does natively', () => {
  let native: string[];
  beforeAll(() => {
    const options = { cwd: asTest(), env: findToolchain().environment, encoding: 'utf8' } as const;
    native = observations(execFileSync('go', ['test', '-count=1', '-vet=off', '-v', './probe'], options));
    expect(native.length).toBeGreaterThan(90);
  });

  test.each([
    ['under labs go test', asTest, 'go test -v ./probe'],
    ['under labs go test in WebAssembly', asTest, 'go test -v -machine=wasm ./probe'],
    ['in a Raft server', inServer, `test 2A/initial-election --course 2022 ${ONE_RUN}`],
    ['in MapReduce', inCoordinator, `test 1/wc --course 2022 ${ONE_RUN}`],
    ['in Gossip Glomers', inGlomers, `test 1/echo ${ONE_RUN}`],
  ])('%s', async (_, write, line) => {
    const { stdout, stderr } = await labs(line.split(' '), { cwd: write() });
    expect(observations(stdout + stderr), (stdout + stderr).slice(-1_000)).toEqual(native);
  });
});
