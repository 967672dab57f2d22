import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Course } from '../../labs/courses/course.ts';
import { instructionsOf } from '../help/instructions.ts';

/** Writes the pages to which the stubs of a workspace point. */
export function writeInstructions(workspace: string, course: Course): void {
  const folder = join(workspace, 'instructions');
  mkdirSync(folder, { recursive: true });
  for (const [name, page] of instructionsOf(course)) writeFileSync(join(folder, `${name}.md`), page);
}
