import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { correctMembers, writeClass } from '../../class.ts';
import { folderWith } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { writeShortcuts } from '../../hostile/shortcuts.ts';
import { gradesIn } from '../../hostile/thieves.ts';

/** Two short tests without crashes or partitions, in which a shortcut has its best chance. */
const TESTS = { '3A/same-texts': 1, '3A/unreliable-one-key': 1 };

test.skipIf(!hasGo())('thirty shortcuts earn nothing (needs Go)', async () => {
  const config = {
    version: 1,
    course: '2022',
    seeds: 1,
    parts: { '3A': { points: 2, tests: TESTS } },
    grade: { parts: ['3A'] },
  };
  const folder = folderWith({ 'grading.config.json': JSON.stringify(config) });
  const reference = packagePath('reference', 'labs');
  // `class-of-40` compares the marks of many honest students with those that they have alone.
  const correct = correctMembers(reference, 3);
  writeClass(correct, join(folder, 'class'));
  const shortcuts = writeShortcuts(join(folder, 'class'));

  const { submissions, told } = await gradesIn(folder);
  expect(submissions.length).toBe(33);
  for (const { id, earned, report } of submissions.filter(({ id }) => shortcuts.includes(id))) {
    // They run, and fail for what they do: a build error would prove nothing.
    const runs = report.parts.flatMap(({ tests }) => tests);
    const statuses = runs.map(({ status }) => status);
    expect.soft({ earned, statuses }, `${id}: ${told[id]}`).toEqual({ earned: 0, statuses: ['failed', 'failed'] });
  }
  for (const { id } of correct) expect(told[id], id).toBe('2');
});
