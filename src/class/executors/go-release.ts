import { isTested, NEWEST_GO } from '../../languages/go/release/versions.ts';
import { languageCalled } from '../../languages/list.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import { lookInFolder } from '../intake/class-code.ts';
import { type GradeSpec, testOfSpec } from '../record/grade-spec.ts';
import type { Unit } from '../record/units.ts';

/** The release of Go with which this machine builds; undefined if it has none that works. */
export function installedGo(): string | undefined {
  return orNothing(() => languageCalled('go').release?.());
}

/** The release for an autograder: the installed one, so that the staff sees the same runs. Students may use Go even if the staff has none that works. */
export function pinnedGo(): string {
  const version = installedGo();
  return version !== undefined && isTested(version) ? version : NEWEST_GO;
}

/** Makes a function that tells whether a unit's code is in Go, so that its verdict depends on the release of Go. */
export function needsGoIn(
  spec: Pick<GradeSpec, 'courseId' | 'handout' | 'entries'>,
  folderOf: (submissionDigest: string) => string,
): (unit: Unit) => boolean {
  if (spec.handout !== undefined) return () => true;
  const answers = new Map<string, boolean>();
  return ({ submissionDigest, testId }) => {
    const { entry } = testOfSpec(spec, testId);
    const name = `${submissionDigest} ${entry.name}`;
    const places = { entries: spec.entries, labs: [entry] };
    const answer =
      answers.get(name) ?? lookInFolder(folderOf(submissionDigest), places, ({ language }) => language) === 'Go';
    answers.set(name, answer);
    return answer;
  };
}
