import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../src/base/errors.ts';
import { courseGoTests } from '../course-go-test.mjs';
import { BUILD_ONLY, verdictsOf } from '../go-test.mjs';
import { timeCommand } from '../time-command.mjs';

/** `go test` sleeps for minutes, so its times are kept in this file of a solution's folder. */
const KEPT = 'go-test-seconds.json';

/**
 * The real time of `go test` for a part, after an edit.
 *
 * @param {import('./student.mjs').Student} student
 * @param {import('../bugs/read-subjects.mjs').Subject} subject
 * @param {string} part
 * @returns {Promise<number>}
 */
export async function goTestSeconds(student, { name, folder, files }, part) {
  const path = join(folder, KEPT);
  const kept = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
  if (kept[part] !== undefined) return kept[part];
  let seconds = 0;
  for (const { native, cwd } of courseGoTests(student.folder, [part])) {
    // A student has compiled the libraries before the first edit.
    await timeCommand([...native, ...BUILD_ONLY], { cwd });
    student.edit(files.find((file) => join(student.folder, file).startsWith(cwd)) ?? files[0]);
    const timed = await timeCommand(native, { cwd });
    if (verdictsOf(timed).size === 0)
      throw new LabsError('bad-subject', `go test has no verdict on ${part} of '${name}': ${timed.stderr}`);
    seconds += timed.realS;
  }
  writeFileSync(path, JSON.stringify({ ...kept, [part]: seconds }));
  return seconds;
}
