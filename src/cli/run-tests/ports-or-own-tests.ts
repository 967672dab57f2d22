import { LabsError } from '../../base/errors.ts';
import { HANDOUT_COURSE } from '../../labs/courses/original-course.ts';
import type { TestOptions } from '../../plan/options.ts';
import { labTreeOf, openWorkspace, type Workspace } from '../../plan/workspace.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { planFor } from './plan-for.ts';

export interface Chosen {
  options: TestOptions;
  workspace: Workspace;
}

/**
 * Opens the workspace for some names. If they mean nothing that our ports can test in a handout, but its own tests have
 * them, these run alone: the handout has a new package, or other numbers for its parts.
 *
 * @param told as for {@link openWorkspace}.
 */
export function portsOrOwnTests(names: readonly string[], options: TestOptions, told: readonly string[] = []): Chosen {
  const usual = { options, workspace: openWorkspace(options, told) };
  const { config, submission } = usual.workspace;
  if (!config.originals || options.course !== undefined || labTreeOf(submission) === undefined) return usual;
  const present = submission.partsIn(config.course);
  const planned = attempt(() => planFor(names, { ...options, seeds: '1' }, usual.workspace));
  if (planned?.some(({ test }) => present.includes(partOf(test.id)))) return usual;
  const alone = attempt(() => {
    const own = { ...options, course: HANDOUT_COURSE };
    const workspace = openWorkspace(own, config.warnings);
    planFor(names, own, workspace);
    return { options: own, workspace };
  });
  return alone ?? usual;
}

/** The command meets the same error again, and reports it then. */
function attempt<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof LabsError) return undefined;
    throw error;
  }
}
