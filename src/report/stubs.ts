import { keepTests } from './combine-documents.ts';
import type { ReportDocument } from './document.ts';
import type { StubbedLab } from './format.ts';

/**
 * Separates the labs that are not begun from the rest of a report, because their failures would only say so at length.
 * A stub that may hide the solution has no verdicts, and its error says why, so it stays in the report.
 */
export function splitStubs(
  document: ReportDocument,
  labs: readonly StubbedLab[] = [],
): { begun: ReportDocument; stubs: StubbedLab[] } {
  const runs = document.parts.flatMap(({ tests }) => tests);
  const judged = new Set(runs.filter(({ status }) => status !== 'inconclusive').map(({ id }) => id));
  const stubs = labs.filter(({ ids }) => ids.some((id) => judged.has(id)));
  if (stubs.length === 0) return { begun: document, stubs };
  return { begun: keepTests(document, (id) => !stubs.some(({ ids }) => ids.includes(id))), stubs };
}
