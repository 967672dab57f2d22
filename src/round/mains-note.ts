import { shownPath } from '../base/shown-path.ts';
import type { Plan } from '../plan/plan.ts';
import { labTreeOf } from '../plan/workspace.ts';
import type { ReportDocument } from '../report/document.ts';
import { unknownMains } from '../submission/go/unknown-mains.ts';

/** A line for a student whose MapReduce fails our tests, and may rely on its own main programs. */
export function mainsNote({ tests, workspace }: Plan, { parts }: ReportDocument): string[] {
  const ours = tests.flatMap(({ test }) => (test.entry.name === 'mapreduce' ? test.id : []));
  const hasFailed = parts.some((part) => part.tests.some(({ id, failure }) => failure !== null && ours.includes(id)));
  const labTree = hasFailed ? labTreeOf(workspace.submission) : undefined;
  const paths = labTree === undefined ? [] : unknownMains(labTree.root).map((path) => shownPath(path));
  if (paths.length === 0) return [];
  return [
    `labs ran its own main programs instead of ${paths.join(' and ')}, whose code differs from MIT’s. Move any setup into the package mr.`,
  ];
}
