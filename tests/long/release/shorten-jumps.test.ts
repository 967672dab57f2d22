import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readFunction } from '../../../src/languages/go/release/rewrite/go-function.ts';
import { shortenJumps } from '../../../src/languages/go/release/rewrite/shorten-jumps.ts';
import { mapSections, Reader, SECTION } from '../../../src/languages/go/wasm/wasm-format.ts';
import { hasGo } from '../../go/has-go.ts';

const RUN_MODULE = `
  const [glue, file] = process.argv.slice(1);
  globalThis.fs = require('node:fs');
  require(glue);
  const go = Object.assign(new Go(), { argv: ['test', '-test.short', '-test.v'], exit: process.exit });
  WebAssembly.instantiate(fs.readFileSync(file), go.importObject).then(({ instance }) => go.run(instance));
`;

/** The tests of a package of Go's library, as the compiler makes them. */
function compiledTests(name: string): string {
  const file = join(mkdtempSync(join(tmpdir(), 'labs-jumps-')), 'tests.wasm');
  const env = { ...process.env, GOOS: 'js', GOARCH: 'wasm' };
  execFileSync('go', ['test', '-c', '-vet=off', '-o', file, name], { env, cwd: tmpdir() });
  return file;
}

describe.skipIf(!hasGo())('with what Go’s compiler makes', () => {
  // These tests wait for channels and timers, recover from panics and nil pointers, grow stacks and collect garbage.
  test.each([
    ['context', 'TestInvalidDerivedFail'],
    ['fmt', 'TestPanics'],
  ])('Go’s own tests of the package %s pass after the rewrite', (name, oneOfThem) => {
    const root = execFileSync('go', ['env', 'GOROOT'], { encoding: 'utf8' }).trim();
    const glue = join(root, 'lib', 'wasm', 'wasm_exec.js');
    const file = compiledTests(name);
    writeFileSync(file, shortenJumps(readFileSync(file)));
    const { status, stdout, stderr } = spawnSync(process.execPath, ['-e', RUN_MODULE, glue, file], {
      encoding: 'utf8',
    });
    expect(status, stdout + stderr).toBe(0);
    expect(stdout).toContain(`--- PASS: ${oneOfThem}`);
  });

  test('nearly all code has a form that the rewrite knows, and most of it has guards', () => {
    const bodies: Uint8Array[] = [];
    mapSections(readFileSync(compiledTests('context')), (id, content) => {
      const reader = new Reader(content, 0);
      for (let left = id === SECTION.code ? reader.number() : 0; left > 0; left--)
        bodies.push(reader.take(reader.number()));
      return content;
    });
    const sizeOf = (some: Uint8Array[]) => some.reduce((sum, { length }) => sum + length, 0);
    const shareOf = (isMeant: (body: Uint8Array) => unknown) => sizeOf(bodies.filter(isMeant)) / sizeOf(bodies);
    const branchesOf = (body: Uint8Array) => readFunction(body)?.pieces.flatMap(({ branches }) => branches);
    expect(shareOf(readFunction)).toBeGreaterThan(0.98);
    expect(shareOf((body) => branchesOf(body)?.some(({ kind }) => kind === 'guard'))).toBeGreaterThan(0.8);
  });
});
