import { isAmong } from '../../base/contract.ts';
import { groupBy } from '../../base/group-by.ts';
import { ruleWithId } from '../../labs/registry.ts';
import { type ClassDocument, runsIn, type SubmissionGrade } from './class-document.ts';

/** A rule that the staff have made a warning, and what that means for one submission. */
export interface Waiver {
  rule: string;
  /** The ids of the tests in which a run breaks the rule, and passes. */
  spared: string[];
}

export function waiversOf(grade: SubmissionGrade): Waiver[] {
  const breaches = runsIn(grade).flatMap(({ id: test, status, findings = [] }) =>
    findings.flatMap(({ reason, rule: id }) =>
      status === 'passed' && reason === 'waived' && id ? { test, broken: ruleWithId(id) ?? { id } } : [],
    ),
  );
  // Another seed may fail the test for another reason.
  const passing = grade.tests.filter(({ passed, runs }) => passed === runs).map(({ id }) => id);
  return (grade.waived ?? []).map((rule) => ({
    rule,
    spared: passing.filter((id) => breaches.some(({ test, broken }) => test === id && isAmong(broken, [rule]))),
  }));
}

/** Each waived rule, with the students whose tests it has spared. */
export function classWaivers({
  submissions,
}: ClassDocument): { rule: string; students: (Waiver & { id: string })[] }[] {
  const all = submissions.flatMap((grade) => waiversOf(grade).map((waiver) => ({ ...waiver, id: grade.id })));
  return [...groupBy(all, ({ rule }) => rule)].map(([rule, own]) => ({
    rule,
    students: own.filter(({ spared }) => spared.length > 0),
  }));
}

/** A waiver in words, for the student. */
export function waiverLine({ rule, spared }: Waiver): string {
  const waiver = `your course has made the rule ${rule} a warning`;
  if (spared.length === 0) return waiver;
  return `${waiver}; your code breaks it in ${spared.join(', ')}, which ${spared.length === 1 ? 'passes' : 'pass'} anyway`;
}
