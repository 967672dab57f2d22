import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import type { Course } from '../../labs/courses/course.ts';
import { LANGUAGES } from '../../languages/list.ts';
import { expandParts, goNamesIn, partsCalled, testsCalled, testsOfPackage } from '../../runner/config/names.ts';
import type { Submission } from '../../runner/submission/submission.ts';
import { type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import { noteYear } from './note-year.ts';
import type { Workspace } from './workspace.ts';

/**
 * The names of the parts and tests that a command line asks for.
 *
 * @param run the pattern of `-run`, which chooses among the tests of `parts`.
 * @throws LabsError when nothing is left to run.
 */
export function chooseTests(parts: readonly string[], run: string | undefined, workspace: Workspace): string[] {
  const { course } = workspace.config;
  noteYear([...parts, ...(run === undefined ? [] : [run])], workspace.config);
  const named = parts.flatMap((name) => (name === 'all' ? allParts(workspace) : [name]));
  if (run === undefined) return parts.length > 0 ? named : idsOf(presentTests(workspace));
  const offered = parts.length > 0 ? testsCalled(course, named) : presentTests(workspace);
  const offeredParts = new Set(offered.map(({ id }) => partOf(id)));
  // The others follow their ports.
  const unported = (course.unlisted ?? []).filter(
    ({ id, ports }) => ports?.length === 0 && offeredParts.has(partOf(id)),
  );
  const all = [...offered, ...(workspace.config.originals ? unported : [])];
  const patterns = run.includes('(') ? [run] : run.split('|');
  const chosen = patterns.flatMap((pattern) => matching(pattern, all, course));
  // `labs test 3A -run 3B` names something beside the parts, and means both.
  return chosen.every((test) => all.includes(test)) ? idsOf(chosen) : [...named, ...idsOf(chosen)];
}

function allParts({ config: { course }, submission }: Workspace): string[] {
  return expandParts(course, submission.partsIn(course));
}

/** The tests of the Go package in which the user stands, or else of the labs that are begun. */
function presentTests({ config: { course, entries }, submission }: Workspace): LabTest[] {
  const all = testsCalled(course, submission.partsIn(course));
  const isHandout = submission.courseId !== undefined;
  const here = isHandout ? testsOfPackage(course, basename(process.cwd())) : [];
  if (here.length > 0 && readdirSync('.').some((name) => name.endsWith('.go'))) return here;
  const present = [...new Set(all.map(({ entry }) => entry))].filter(
    (lab) =>
      isHandout ||
      entries[lab.name] !== undefined ||
      LANGUAGES.some((language) => language.codeOf(submission.folder, lab) !== undefined),
  );
  if (present.length === 0 && !isHandout) {
    throw new LabsError('no-entry', `there is no code for a lab of ${course.name} in ${submission.folder}`, {
      hint: 'go to the folder with your code, name it with --submission DIR, or start with `labs init my-labs`',
    });
  }
  const written = present.filter((lab) => submission.stubOf?.(lab) === undefined);
  // We do not know the stub of a new lab, so that lab counts as begun once all others are.
  const newLabs = all.flatMap(({ entry, followsYear, lab }) => (followsYear && lab === undefined ? entry : []));
  const begun = written.filter((lab) => written.length === present.length || !newLabs.includes(lab));
  if (begun.length > 0)
    return latestFirst(
      all.filter(({ entry }) => begun.includes(entry)),
      submission,
    );
  // `labs init` tells students to begin there.
  if (!isHandout && present.some(({ name }) => name === 'raft')) return testsCalled(course, ['raft/election']);
  return all.filter(({ entry }) => entry === present[0]);
}

/** A clone or a copy writes all files within this time. */
const SAME_TIME_MS = 60_000;

/** The tests, beginning with the parts of the lab that the student has changed last. */
function latestFirst(tests: readonly LabTest[], submission: Submission): LabTest[] {
  const times = new Map(
    [...new Set(tests.map(({ entry }) => entry))].map((lab) => [lab, submission.changedAtMs?.(lab) ?? 0]),
  );
  const latest = Math.max(...times.values());
  const parts = new Set(
    tests.filter(({ entry }) => (times.get(entry) ?? 0) > latest - SAME_TIME_MS).map(({ id }) => partOf(id)),
  );
  return [...tests.filter(({ id }) => parts.has(partOf(id))), ...tests.filter(({ id }) => !parts.has(partOf(id)))];
}

/** The offered tests that a pattern matches as in `go test -run`, or else the part or test that has this very name. */
function matching(pattern: string, offered: readonly LabTest[], course: Course): LabTest[] {
  // As a regular expression, the number of Lab 2 would match TestPersist23C.
  if (partsCalled(course, pattern).length > 0) {
    const part = testsCalled(course, [pattern]);
    const common = part.filter((test) => offered.includes(test));
    return common.length > 0 ? common : part;
  }
  const namesOf = goNamesIn(course);
  // Case counts at first, so that Reliable does not match Unreliable.
  const [strict, loose] = [parsePattern(pattern, ''), parsePattern(pattern, 'i')];
  const exact = offered.filter((test) => namesOf(test).some((name) => strict.test(name)));
  if (exact.length > 0) return exact;
  const similar = offered.filter((test) => namesOf(test).some((name) => loose.test(name)));
  if (similar.length > 0) return similar;
  try {
    return testsCalled(course, [pattern]);
  } catch (cause) {
    const byId = offered.filter(({ id }) => loose.test(id));
    if (byId.length > 0) return byId;
    const examples = offered.slice(0, 2).flatMap((test) => namesOf(test).slice(0, 1));
    throw new LabsError('unknown-test', `-run '${pattern}' matches no test`, {
      hint: `the -run pattern is matched against test names such as ${examples.join(' and ')}; \`labs list\` shows all tests`,
      cause,
    });
  }
}

function parsePattern(pattern: string, flags: string): RegExp {
  try {
    return new RegExp(pattern, flags);
  } catch (cause) {
    throw new LabsError('bad-option', `-run expects a regular expression, but got '${pattern}'`, {
      hint: "a part of a name is enough, as in -run Backup or -run 'Persist|Figure8'",
      cause,
    });
  }
}

function idsOf(tests: readonly LabTest[]): string[] {
  return tests.map(({ id }) => id);
}
