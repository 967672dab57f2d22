import { spawnSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { machineTrouble } from '../../../src/base/machine-trouble.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';

describe.skipIf(!HAS_SANDBOX)('files that the grader may not use', () => {
  const desk = new Desk({
    'class/ann.zip': GOOD,
    'class/bob/raft.ts': '',
    'roster.csv': 'id,path\nann,\nbob,\ncy,clas/cy.zip',
  });

  /** Grades without root's right to read every file. */
  function grade(out: string, mounts: readonly string[] = []) {
    const labs = [process.execPath, packagePath('bin', 'labs.js'), 'grade', 'class', '--roster', 'roster.csv'];
    const args = [
      '--dev-bind',
      '/',
      '/',
      ...mounts,
      '--cap-drop',
      'ALL',
      ...labs,
      '--allow-weaker-sandbox',
      '--out',
      out,
    ];
    return spawnSync('bwrap', args, { cwd: desk.folder, encoding: 'utf8' });
  }

  test('an unreadable file is a question, and a wrong path is named', () => {
    for (const path of ['ann.zip', 'bob/raft.ts']) chmodSync(join(desk.folder, 'class', path), 0);
    const { status, stdout, stderr } = grade('run');
    expect(status, stderr).toBe(4);
    expect(desk.scores()).toEqual({ ann: 'incomplete', bob: 'incomplete', cy: 'missing' });
    expect(stdout).toMatch(/ann .*EACCES.*\n +bob .*EACCES/);
    expect(stderr).toContain('clas/cy.zip, which does not exist');
  });

  test('a folder in which another grader works is refused', async () => {
    const { stderr } = await new Desk({ 'busy/lock': String(process.ppid) }, desk.folder).labs(
      'grade class --out busy',
    );
    expect(stderr).toContain(`process ${process.ppid} is grading into`);
  });

  test('a read-only disk is called so', () => {
    const { status, stderr } = grade('other', ['--ro-bind', desk.folder, desk.folder]);
    expect([status, stderr]).toEqual([2, expect.stringContaining('read-only')]);
  });
});

test.skipIf(process.platform !== 'linux')('a full disk is no fault of labs', async () => {
  await expect(writeFile('/dev/full', 'x').catch(machineTrouble)).resolves.toMatchObject({
    exitCode: 2,
    message: expect.stringContaining('the disk is full'),
  });
});
