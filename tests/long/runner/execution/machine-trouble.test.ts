import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { readClassDocument } from '../../../../src/class/grades/read-class-document.ts';
import { folderWith } from '../../../cli/labs.ts';
import { Desk, GOOD, HAS_SANDBOX } from '../../../desk.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';

testOnlyPorts();

const TEST = 'test raft/election/initial-election --seeds 1 --jobs 1 --submission';
const IN_TYPESCRIPT = `${TEST} ${packagePath('reference', 'labs')}`;
const IN_GO = `${TEST} ${packagePath('reference', 'go')}`;
const GRADE = 'grade class --out run --jobs 1';

/** Runs a line of a shell in which `labs` is a command. With `smallBytes`, the folder `small` is a disk of that size. */
function shell(line: string, { cwd = folderWith({}), smallBytes = 0 } = {}) {
  const script = `labs() { "${process.execPath}" "${packagePath('bin', 'labs.js')}" "$@"; }; ${line}`;
  mkdirSync(join(cwd, 'small'), { recursive: true });
  const disk = ['bwrap', '--dev-bind', '/', '/', '--size', String(smallBytes), '--tmpfs', join(cwd, 'small')];
  const [file = '', ...args] = [...(smallBytes === 0 ? [] : disk), 'bash', '-c', script];
  const env = { ...process.env, NO_COLOR: '1', NODE_OPTIONS: '' };
  const { status, stdout, stderr } = spawnSync(file, args, { cwd, env, encoding: 'utf8' });
  return { status, said: (stdout + stderr).replaceAll(cwd, 'DIR').trim() };
}

describe.runIf(process.platform === 'linux')('the trouble of the machine', () => {
  test('a full or closed output is no failed test', () => {
    expect(shell(`labs ${IN_TYPESCRIPT} >/dev/full`)).toEqual({
      status: 2,
      said: 'error: standard output is incomplete: cannot write to /dev/full: the disk is full\nhint:  free some space, or send standard output elsewhere',
    });
    expect(shell('labs list 1</dev/null')).toEqual({ status: 2, said: expect.stringContaining('it is closed') });
  });

  test.runIf(HAS_SANDBOX)('a disk that takes only a part of the output or of a file is named', () => {
    const full = { status: 2, said: expect.stringContaining('cannot write to DIR/small: the disk is full') };
    expect(shell('labs check --list >small/list', { smallBytes: 4_096 })).toEqual(full);
    expect(shell('labs init small/labs', { smallBytes: 4_096 }).said).toMatch(
      /^error: cannot write to DIR\/small.*is full/,
    );
  });

  test('the limit on open files is named', () => {
    expect(shell(`ulimit -n 24; labs ${IN_TYPESCRIPT}`)).toEqual({
      status: 3,
      said: expect.stringContaining('ulimit -n'),
    });
  });

  test('a history that does not fit under ulimit -v has no verdict', () => {
    const cwd = folderWith({});
    // Each line of 3 MB takes over 50 MB as objects.
    const line = `{"type":"invoke","process":0,"f":"write","value":[${'{},'.repeat(1_000_000)}{}]}\n`;
    writeFileSync(join(cwd, 'history'), Array.from({ length: 30 }, (_, i) => line.replace(':0', `:${i}`)).join(''));
    expect(shell('ulimit -v 1500000; labs check history', { cwd })).toEqual({
      status: 4,
      said: expect.stringMatching(/^unknown {2}history\n.*does not fit into the memory.*ulimit -v/s),
    });
  });

  describe.runIf(hasGo())('in Go', () => {
    test('under a low ulimit -v, Node reserves no addresses for the servers, and they run', () => {
      expect(shell(`ulimit -v 8000000; labs ${IN_GO}`)).toMatchObject({ status: 0 });
    });

    test('a ulimit -v that leaves addresses for only some servers is named', () => {
      const { status, said } = shell(`ulimit -v 32000000; labs ${IN_GO}`);
      expect(status, said).toBe(3);
      expect(said).toContain('ulimit -v unlimited');
      expect(said).not.toMatch(/at fault|report this/);
    });

    test('a TMPDIR that does not exist is named', () => {
      expect(shell(`TMPDIR=$PWD/gone labs ${IN_GO} --no-cache`)).toEqual({
        status: 2,
        said: 'error: the folder for temporary files, DIR/gone, does not exist\nhint:  set TMPDIR to a folder that exists and that you may write to',
      });
    });

    test.runIf(HAS_SANDBOX).each([4_096, 1_000_000])('a TMPDIR of %i bytes is named', (smallBytes) => {
      expect(shell(`TMPDIR=$PWD/small labs ${IN_GO} --no-cache`, { smallBytes })).toEqual({
        status: 2,
        said: expect.stringMatching(/^error: cannot write to DIR\/small: the disk is full\nhint: .*TMPDIR/),
      });
    });
  });

  describe.runIf(HAS_SANDBOX)('in a class', () => {
    test('gives no score, is named in the output, the grades and the page, and is gone with its cause', () => {
      const desk = new Desk({ 'class/ann.zip': GOOD });
      const cause = 'gone, does not exist: set TMPDIR to a folder that exists and that you may write to';
      expect(shell(`TMPDIR=$PWD/gone labs ${GRADE}`, { cwd: desk.folder })).toEqual({
        status: 3,
        said: expect.stringContaining(cause),
      });
      expect(readClassDocument(join(desk.folder, 'run')).submissions).toMatchObject([
        { status: 'incomplete', score: null, problem: expect.stringContaining(cause) },
      ]);
      expect(desk.read('run/report/index.html')).toContain(cause);
      expect(shell(`labs ${GRADE}`, { cwd: desk.folder }).status).toBe(0);
      expect(desk.scores()).toEqual({ ann: 4 });
    });

    test.runIf(hasGo())('gives no score to Go that lacks addresses for its servers', () => {
      const desk = new Desk({});
      const line = `mkdir class; cp -r ${packagePath('reference', 'go')} class/ann; ulimit -v 32000000; labs ${GRADE}`;
      expect(shell(line, { cwd: desk.folder })).toEqual({
        status: 3,
        said: expect.stringContaining('ulimit -v unlimited'),
      });
      expect(readClassDocument(join(desk.folder, 'run')).submissions).toMatchObject([
        { status: 'incomplete', problem: expect.stringContaining('ulimit -v') },
      ]);
    });
  });
});
