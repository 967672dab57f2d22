import type { ClassResults } from '../record/class-results.ts';
import { type GradeSpec, specDigest } from '../record/grade-spec.ts';
import { UnitKeys } from '../record/units.ts';
import type { ClassDocument } from './class-document.ts';
import { summarize } from './class-summary.ts';
import { gradeSubmission } from './submission-grade.ts';

/** Makes the document of a class, a pure function of the run's spec and its journal. */
export function makeClassDocument(spec: GradeSpec, results: ClassResults): ClassDocument {
  const keys = new UnitKeys(spec);
  const submissions = results.entries.map((entry) => gradeSubmission(entry, results, { spec, keys }));
  const goVersions = [...new Set(submissions.flatMap((grade) => grade.goVersions ?? []))].sort();
  return {
    version: 1,
    tool: 'labs',
    run: {
      id: results.runId,
      course: spec.course,
      labsVersion: spec.labsVersion,
      ...(goVersions.length > 0 && { goVersions }),
      specDigest: specDigest(spec),
      ...(spec.assignment !== undefined && { assignment: spec.assignment }),
      parts: spec.parts.map(({ id }) => id),
      seeds: spec.seeds,
      heldOutSeeds: Object.values(spec.heldOut.seeds)[0]?.length ?? 0,
      rule: spec.rule,
      host: spec.host,
    },
    submissions,
    summary: summarize(submissions),
  };
}
