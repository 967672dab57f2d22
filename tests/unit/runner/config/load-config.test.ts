import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { LabsError } from '../../../../src/base/errors.ts';
import { type LoadedConfig, loadConfig } from '../../../../src/runner/config/load-config.ts';

function load(text: string): LoadedConfig {
  const folder = mkdtempSync(join(tmpdir(), 'config-'));
  const path = join(folder, 'grading.config.json');
  writeFileSync(path, text);
  return loadConfig(folder, { path });
}

function refusal(text: string): string {
  try {
    load(text);
  } catch (error) {
    return (error as LabsError).message.replace(/\S*grading[.]config[.]json/, 'FILE');
  }
  return 'accepted';
}

it('configs are read as people save them: with comments, a last comma, a byte order mark', () => {
  const config = load(
    '\uFEFF{\r\n  "version": 1, // ours\r\n  /* since autumn */ "course": "2026",\r\n  "seeds": 3,\r\n}\r\n',
  );
  expect([config.course.id, config.seeds]).toEqual(['2026', 3]);
});

it('a mistake is named with its line, an unknown key with the one that is meant', () => {
  expect(refusal('{\n  "version": 1\n  "seeds": 3\n}')).toMatchInlineSnapshot(
    `"cannot read FILE: line 3, column 3: comma expected"`,
  );
  expect(refusal('{"version": 1, "submision": "."}')).toMatchInlineSnapshot(`
    "FILE is not a valid config:
      top level: Unrecognized key: "submision"; did you mean 'submission'? known: $schema, version, course, labs, title, submission, packages, handout, studentFiles, solution, scenarios, hidden, hiddenVisibility, originals, timeoutS, machine, realClock, entries, seed, seeds, suite, strict, race, waive, limits, hints, ci, parts, grade, assignments"
  `);
  expect(refusal('{"version": 1, "grade": {"rules": {}}}')).toMatchInlineSnapshot(`
    "FILE is not a valid config:
      grade: Unrecognized key: "rules"; did you mean 'rule'? known: parts, seeds, heldOutSeeds, rule, limits, partCpuS, latePolicy"
  `);
});

it('a year that has the labs of another year keeps its own title', () => {
  const { course, title } = load('{"version": 1, "course": "2023"}');
  expect([course.id, title]).toEqual(['2022', '6.5840 (2023)']);
});

it('the first configs have the title of the class under `course`', () => {
  const first = load('{"version": 1, "course": "6.824 (2022)"}');
  expect([first.course.id, first.title]).toEqual(['2022', '6.824 (2022)']);
  const own = load('{"version": 1, "course": "Distributed Systems"}');
  expect([own.course.id, own.title, own.isCourseAssumed]).toEqual(['2022', 'Distributed Systems', true]);
  expect(refusal('{"version": 1, "course": "2062"}')).toContain('course: ');
});
