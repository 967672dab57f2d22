import { groupsOf } from '../base/group-by.ts';
import { type PartReport, partReport, type ReportDocument, summaryOf } from './document.ts';
import type { ReportFacts } from './format.ts';

/** A document with only some of its tests, and with their sums. */
export function keepTests(document: ReportDocument, isKept: (id: string) => boolean): ReportDocument {
  const parts = document.parts.map((part) => ({ ...part, tests: part.tests.filter(({ id }) => isKept(id)) }));
  const base = document.base && { ...document.base, tests: document.base.tests.filter(({ id }) => isKept(id)) };
  return withParts({ ...document, ...(base && { base }) }, parts);
}

/** A document without the tests whose verdicts the staff withhold. */
export function withoutWithheld(
  document: ReportDocument,
  { visibility }: Pick<ReportFacts, 'visibility'>,
): ReportDocument {
  const isShown = (id: string): boolean => (visibility?.get(id) ?? 'visible') === 'visible';
  return [...(visibility?.keys() ?? [])].every(isShown) ? document : keepTests(document, isShown);
}

/** One document for two that have no test in common. */
export function joinDocuments(first: ReportDocument, second: ReportDocument): ReportDocument {
  return withParts(first, [...first.parts, ...second.parts]);
}

function withParts(document: ReportDocument, pieces: readonly PartReport[]): ReportDocument {
  const parts = groupsOf(pieces, ({ id }) => id).flatMap((own) => {
    const tests = own.flatMap((part) => part.tests);
    return tests.length === 0 ? [] : partReport(own[0], tests);
  });
  const runs = parts.flatMap(({ tests }) => tests);
  return { ...document, parts, summary: summaryOf(runs, parts, document.summary.verdicts?.year) };
}
