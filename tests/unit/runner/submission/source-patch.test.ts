import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { GO_BUGS } from '../../../../reference/planted-bugs/go/index.ts';
import { LAB_BUGS } from '../../../../reference/planted-bugs/labs/index.ts';
import { REPORTED_BUGS } from '../../../../reference/planted-bugs/reported/index.ts';
import { SINCE_2025, UNTIL_2024 } from '../../../../reference/planted-bugs/student/index.ts';
import { SYSTEM_BUGS } from '../../../../reference/planted-bugs/systems/index.ts';
import { UNSEEN_SYSTEM_BUGS } from '../../../../reference/planted-bugs/unseen-systems/index.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { PARTS, TESTS } from '../../../../src/labs/registry.ts';
import { applyPatches, PatchMismatch } from '../../../../src/runner/submission/source-patch.ts';
import { folderWith } from '../../../cli/labs.ts';

const patch = { file: 'a.ts', find: 'x + 1', replace: "x + '$&'" };

test('a patch changes what it finds, literally, in its file', () => {
  expect(applyPatches('return x + 1;', 'a.ts', [patch])).toBe("return x + '$&';");
  expect(applyPatches('return x + 1;', 'b.ts', [patch])).toBe('return x + 1;');
});

test('a patch that does not fit says so', () => {
  const problems = ['return x;', 'x + 1 + x + 1'].map((source) => {
    try {
      return applyPatches(source, 'a.ts', [patch]);
    } catch (error) {
      expect(error).toBeInstanceOf(PatchMismatch);
      return (error as Error).message;
    }
  });
  expect(problems).toEqual(['a.ts contains "x + 1" 0 times, not once', 'a.ts contains "x + 1" 2 times, not once']);
});

const inFolder = (name: string) => () => packagePath('reference', name);

function goSince2025(): string {
  const folder = folderWith({});
  execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder]);
  return folder;
}

test.each([
  ['labs', LAB_BUGS, inFolder('labs')],
  ['go', GO_BUGS, inFolder('go')],
  ['reported', REPORTED_BUGS, inFolder('labs')],
  ['systems', SYSTEM_BUGS.filter(({ system }) => system !== 'kvraft'), inFolder('systems')],
  ['systems, on a lab', SYSTEM_BUGS.filter(({ system }) => system === 'kvraft'), inFolder('labs')],
  ['unseen-systems', UNSEEN_SYSTEM_BUGS, inFolder('systems')],
  ['student, until 2024', UNTIL_2024, inFolder('go')],
  ['student, since 2025', SINCE_2025, goSince2025],
])('every bug of the collection %s fits its reference, and has an id of its own', (_, bugs, reference) => {
  const folder = reference();
  for (const { id, patches } of bugs) {
    for (const { file } of patches) {
      const source = readFileSync(join(folder, file), 'utf8');
      expect(applyPatches(source, file, patches), id).not.toBe(source);
    }
  }
  expect(new Set(bugs.map(({ id }) => id)).size).toBe(bugs.length);
});

test('every bug of a lab names a test or a part that exists', () => {
  const tests = TESTS.map(({ id }) => id);
  for (const bug of [...LAB_BUGS, ...GO_BUGS]) {
    expect(tests, bug.id).toContain(bug.scenario);
    expect(bug.expected.length === 0, bug.id).toBe(bug.control !== undefined);
  }
  for (const { id, test } of [...UNTIL_2024, ...SINCE_2025]) expect(tests, id).toContain(test);
  const parts = PARTS.map(({ name }) => name);
  for (const { id, part } of REPORTED_BUGS) expect(parts, id).toContain(part);
});
