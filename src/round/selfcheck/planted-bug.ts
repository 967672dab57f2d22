import type { Course } from '../../labs/courses/course.ts';
import type { SourcePatch } from '../../runner/submission/source-patch.ts';
import { loadReference } from './load-reference.ts';

/** The form of every bug in `reference/planted-bugs`. */
export interface Bug {
  /** Unique in its collection. */
  readonly id: string;
  /** The mistake in the code. */
  readonly bug: string;
  /** The bug itself, as changes of the reference's source. */
  readonly patches: readonly SourcePatch[];
}

/**
 * A bug that the checks of its reference must find, and for the right reason. Its id is like `R21`: every lab and every
 * system has a letter of its own.
 */
export interface PlantedBug extends Bug {
  /** A name such as `commit-old-term`. */
  readonly name: string;
  /** The rule that the bug breaks, with its source: `Figure 2, Rules for Servers: …`. */
  readonly rule: string;
}

/** A bug planted in the reference of a lab. The lab's tests must catch it. */
export interface LabBug extends PlantedBug {
  /** The part whose tests must catch the bug: `raft/persistence`. */
  readonly part: string;
  /** The directed test: it fails with this bug on every seed. */
  readonly scenario: string;
  /** Names of the properties that the bug may break; any other failure is for the wrong reason. Empty for a control. */
  readonly expected: readonly string[];
  /** The reason why no test can tell the difference. Present only for a control, with which every test must pass. */
  readonly control?: string;
}

/** All planted bugs of the labs, loaded from `reference/planted-bugs/labs`. */
export async function loadLabBugs(): Promise<readonly LabBug[]> {
  const { LAB_BUGS } = await loadReference<{ LAB_BUGS: readonly LabBug[] }>('planted-bugs', 'labs', 'index.ts');
  return LAB_BUGS;
}

/** The planted bugs of a course's labs, with parts and tests as the course numbers them. */
export async function bugsOf(course: Course): Promise<readonly LabBug[]> {
  return (await loadLabBugs()).flatMap((bug) => {
    const part = course.parts.find(({ name }) => name === bug.part);
    const scenario = course.tests.find(({ name }) => name === bug.scenario);
    return part === undefined || scenario === undefined ? [] : [{ ...bug, part: part.id, scenario: scenario.id }];
  });
}
