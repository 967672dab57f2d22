import { LabsError, orError } from '../../base/errors.ts';
import { usualParts } from '../../config/load-config.ts';
import { testsCalled } from '../../config/names.ts';
import { chooseTests } from '../../plan/choose-tests.ts';
import { notBegun } from '../../plan/not-begun.ts';
import type { Workspace } from '../../plan/workspace.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';

/** A sentence about the begun parts in which a regression would pass; none if each has a required test. */
export function unrequiredPartsNote(workspace: Workspace, required: ReadonlySet<string>): string[] {
  const { config } = workspace;
  const present = orError(() => testsCalled(config.course, chooseTests([], undefined, workspace)));
  if (present instanceof LabsError) return [];
  const runs = present.map((test) => ({ test, seed: config.seed }));
  const stubs = new Set(notBegun(runs, [], {}, workspace).plannedRuns);
  const begun = new Set(runs.flatMap((run) => (stubs.has(run) ? [] : partOf(run.test.id))));
  for (const id of required) begun.delete(partOf(id));
  const usual = usualParts(config);
  const parts = config.course.parts.map(({ id }) => id).filter((id) => begun.has(id) && usual.includes(id));
  if (parts.length === 0) return [];
  const subject = parts.length === 1 ? `Part ${parts[0]} is` : `Parts ${parts.join(', ')} are`;
  // We do not know the stubs of the staff's own labs.
  const state = config.handout === undefined ? 'begun, but not required' : 'not required';
  return [`${subject} ${state}. Add each finished part to ci.parts, or to this command if it names the parts.`];
}
