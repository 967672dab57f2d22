// The measures of the two verdicts. Each part of a solution is a command of its own.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withChange } from '../../scripts/line-changes.mjs';
import { EXIT, LabsError } from '../../src/base/errors.ts';
import { drawMutants } from '../bugs/draw-mutants.mjs';
import { courseGoTests } from '../course-go-test.mjs';
import { goTestSeconds } from './go-test-seconds.mjs';

/** @typedef {import('./student.mjs').Student} Student */
/** @typedef {import('../bugs/read-subjects.mjs').Subject} Subject */

/** The time until the course's verdict is on the screen, against the real time of `go test`. @param {Student[]} students */
export async function* course([student], subject, { parts = subject.parts }) {
  for (const part of parts) {
    const theirs = await goTestSeconds(student, subject, part);
    await warmUp(student, part);
    student.edit(fileOf(student, subject, part));
    const { verdict } = await student.test([part], 'verdict');
    if (verdict === undefined) throw new LabsError('bad-subject', `${part} of '${subject.name}' has no verdict`);
    yield { what: `${part}, the course's verdict against go test`, figures: [verdict.realS, theirs] };
    yield { what: `${part}, its CPU time against go test`, figures: [verdict.cpuS, theirs] };
  }
}

/** The whole command, and its first error. With `--mutant`, the code is a mutant that fails the course's tests. */
export async function* whole(students, subject, { parts = subject.parts, mutant }) {
  for (const part of parts) {
    for (const student of students) await warmUp(student, part);
    const of = mutant ? await plantFailingMutant(students, subject, part) : '';
    const timings = [];
    for (const student of students) {
      student.edit(fileOf(student, subject, part));
      timings.push(await student.test([part]));
    }
    const [ours, ...others] = timings;
    const exits = `${of} (exit ${timings.map(({ exitCode }) => exitCode).join(' and ')})`.trim();
    const kind = mutant ? `a mutant of ${part}` : part;
    yield { what: `${kind}, CPU time of the command`, of: exits, figures: timings.map(({ cpuS }) => cpuS) };
    if (ours.exitCode !== EXIT.failed || ours.error === undefined) continue;
    const against = `${kind}, the first error against the baseline's command`;
    yield { what: against, figures: [ours.error.realS, ...others.map(({ seconds }) => seconds)] };
    yield { what: `${against}, in CPU time`, figures: [ours.error.cpuS, ...others.map(({ cpuS }) => cpuS)] };
  }
}

/** A student has compiled the libraries before the first edit. One test of each package builds all of them. */
export async function warmUp(student, part) {
  const ports = courseGoTests(student.folder, [part]).map(({ port }) => port);
  await student.test([...ports, '--seeds', '1']);
}

/** A file of the part's own package. @param {Student} student @param {Subject} subject */
export function fileOf(student, { files }, part) {
  const [{ cwd }] = courseGoTests(student.folder, [part]);
  return files.find((file) => join(student.folder, file, '..') === cwd) ?? files[0];
}

/** @returns {Promise<string>} the id of the first mutant of seed 1 in the part's package that the course's tests fail. */
async function plantFailingMutant(students, subject, part) {
  const [ours] = students;
  const folder = join(fileOf(ours, subject, part), '..');
  for (const { id, source, ...change } of drawMutants(subject.folder, subject.labFiles, 1)) {
    if (join(change.file, '..') !== folder) continue;
    const path = join(ours.folder, change.file);
    const before = readFileSync(path);
    writeFileSync(path, withChange(source, change));
    if ((await ours.test([part], 'verdict')).verdict?.hasFailed) {
      for (const student of students) writeFileSync(join(student.folder, change.file), withChange(source, change));
      return id;
    }
    writeFileSync(path, before);
  }
  throw new LabsError('bad-subject', `no mutant of '${subject.name}' fails the course's tests of ${part}`);
}
