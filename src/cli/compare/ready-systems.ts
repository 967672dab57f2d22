import { LabsError } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { shownPath } from '../../base/shown-path.ts';
import { hasHomework } from '../../compare/bundle-system.ts';
import type { System } from '../../compare/system.ts';
import { findSubmission } from '../../submission/find-submission.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';
import type { ComparisonOptions } from './compare-systems.ts';

/** Codes of the errors that say that a folder has no code for a lab. */
const NO_CODE = ['empty-submission', 'no-entry', 'no-go-lab'];

/**
 * Builds the systems that come from the user's labs, before anything runs. If a lab is unsolved, the built-in solution
 * takes its place, or the system is left out; a note says which. A folder that the user has named gets no replacement.
 *
 * @throws LabsError when a lab does not build, or when a system that the user has named cannot run.
 */
export async function readySystems(
  systems: readonly System[],
  submission: ComparisonOptions['submission'],
  { areSystemsNamed, isFolderNamed }: { areSystemsNamed: boolean; isFolderNamed: boolean },
): Promise<System[]> {
  const ready: System[] = [];
  const absent: string[] = [];
  const shown = shownPath(submission.folder);
  const where = shown === '.' ? 'this folder' : shown;
  for (const system of systems) {
    const { id, programs, builtIn } = system;
    if ('module' in programs || (await hasCode(programs.entry, submission))) {
      ready.push(system);
      continue;
    }
    const lack = `${where} has no solution to the lab ${programs.entry.name}`;
    if (builtIn !== undefined && !isFolderNamed) {
      printNotes('note', [hasHomework() ? `using the built-in ${id}, because ${lack}` : lack]);
      ready.push({ ...system, ...builtIn });
    } else if (areSystemsNamed) {
      throw new LabsError('no-entry', `${id} runs your own code, but ${lack}`, {
        hint: 'name a folder that has one with --submission DIR, or choose another system from `labs compare --list`',
      });
    } else absent.push(id);
  }
  if (absent.length > 0) printNotes('note', [`leaving out ${absent.join(', ')}, because ${where} has no solution`]);
  return ready;
}

/** Those of the systems that run the user's own code, if the user has written it. */
export async function solvedSystems(
  systems: readonly System[],
  submission: ComparisonOptions['submission'],
): Promise<System[]> {
  const solved: System[] = [];
  for (const system of systems) {
    if ('entry' in system.programs && (await hasCode(system.programs.entry, submission))) solved.push(system);
  }
  return solved;
}

/** The error of a comparison whose systems have all been left out. */
export function nothingToCompare(): LabsError {
  return new LabsError('no-entry', 'none of these systems can run here, so there is nothing to compare', {
    hint: 'choose others from `labs compare --list`',
  });
}

async function hasCode(lab: LabEntry, { folder, config }: ComparisonOptions['submission']): Promise<boolean> {
  const submission = findSubmission(folder, config);
  if (submission.stubOf?.(lab) !== undefined) return false;
  try {
    await submission.load([lab]);
    return true;
  } catch (error) {
    if (error instanceof LabsError && NO_CODE.includes(error.code)) return false;
    throw error;
  }
}
