import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shortenJumps } from '../../../src/harness/nodes/go/shorten-jumps.ts';
import { hasGo } from '../../go/has-go.ts';

const RUN_MODULE = `
  const [glue, file] = process.argv.slice(1);
  globalThis.fs = require('node:fs');
  require(glue);
  const go = Object.assign(new Go(), { argv: ['test', '-test.short', '-test.v'], exit: process.exit });
  WebAssembly.instantiate(fs.readFileSync(file), go.importObject).then(({ instance }) => go.run(instance));
`;

// These tests wait for channels and timers, recover from panics, grow their stacks and collect garbage.
test.skipIf(!hasGo())('Go’s own tests of the package context pass with direct jumps', () => {
  const root = execFileSync('go', ['env', 'GOROOT'], { encoding: 'utf8' }).trim();
  const glue = ['lib', 'misc'].map((folder) => join(root, folder, 'wasm', 'wasm_exec.js')).find(existsSync) ?? '';
  const file = join(mkdtempSync(join(tmpdir(), 'labs-jumps-')), 'context.wasm');
  const env = { ...process.env, GOOS: 'js', GOARCH: 'wasm' };
  execFileSync('go', ['test', '-c', '-vet=off', '-o', file, 'context'], { env, cwd: tmpdir() });
  writeFileSync(file, shortenJumps(readFileSync(file)));
  const { status, stdout, stderr } = spawnSync(process.execPath, ['-e', RUN_MODULE, glue, file], { encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
  expect(stdout).toContain('--- PASS: TestInvalidDerivedFail');
});
