import type { Course } from '../labs/courses/course.ts';
import { loadReference } from './load-reference.ts';
import type { LabBug } from './planted-bug.ts';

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
