import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

const REFERENCE = packagePath('reference', 'go');

describe.skipIf(!hasGo())('the Go reference', () => {
  test('a replay says when the run was seen with another version of Go, and that there is no debugger', () => {
    const command = [packagePath('bin', 'labs.js'), 'replay', '2B/basic-agree@1', '--go', '1.2.3'];
    const cwd = packagePath('reference', 'go', 'src', 'raft');
    const { status, stderr } = spawnSync(process.execPath, command, { cwd, encoding: 'utf8' });
    expect(stderr.replace(/Go 1\.\d\d[\w.]*/, 'Go 1.x')).toBe(
      'note: the run was seen with Go 1.2.3, and Go 1.x is installed here: other versions give other runs\n',
    );
    expect(status).toBe(0);
    const inspected = spawnSync(process.execPath, [...command.slice(0, 3), '--inspect'], { cwd, encoding: 'utf8' });
    expect([inspected.status, inspected.stderr]).toEqual([
      2,
      expect.stringContaining('--inspect cannot debug a submission in Go'),
    ]);
  });

  test('has a key/value service that is compared with the systems of lectures', () => {
    const command = [packagePath('bin', 'labs.js'), 'compare', 'kvraft', '--requests', '50', '--reporter', 'json'];
    const { stdout } = spawnSync(process.execPath, command, { cwd: join(REFERENCE, 'src'), encoding: 'utf8' });
    expect(JSON.parse(stdout)).toMatchObject({ systems: [{ id: 'kvraft', verdict: 'ok' }] });
  });

  test('has services of the labs since 2025, which stand beside the four baselines', () => {
    const cwd = join(mkdtempSync(join(tmpdir(), 'labs-go-')), '6.5840');
    execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), cwd]);
    const command = [packagePath('bin', 'labs.js'), 'compare', '--requests', '50', '--clients', '6'];
    const { stdout } = spawnSync(process.execPath, command, { cwd, encoding: 'utf8' });
    expect(stdout.match(/^\w+(?= .* kept)/gm)).toEqual(['kvraft1', 'shardkv1', 'farm', 'spanner', 'cops', 'bitcoin']);
    expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(24);
  });
});
