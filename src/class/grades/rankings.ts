import { groupsOf } from '../../base/group-by.ts';
import { measureTitle, type TestMeasure } from '../../report/measures.ts';
import { type ClassDocument, groupOf, type SubmissionGrade } from './class-document.ts';

export interface Ranking {
  title: string;
  isHigherBetter: boolean;
  /** The best one first. Equal values share a rank. Members of a group who have the same code take one place. */
  places: { rank: number; grades: SubmissionGrade[]; measure: TestMeasure }[];
}

/** For each measure that a test has reported, the graded submissions that have it. */
export function rankingsOf({ submissions }: Pick<ClassDocument, 'submissions'>): Ranking[] {
  const all = submissions
    .filter(({ status }) => status === 'graded')
    .flatMap((grade) => (grade.measures ?? []).map((measure) => ({ grade, measure })));
  return groupsOf(all, ({ measure }) => measureTitle(measure)).map((own) => {
    const { isHigherBetter = false } = own[0].measure;
    const teams = groupsOf(own, ({ grade, measure }) =>
      groupOf(grade) === undefined ? grade : JSON.stringify([groupOf(grade), grade.digest, measure.value]),
    ).map((team) => ({ grades: team.map(({ grade }) => grade), measure: team[0].measure }));
    const sorted = teams.toSorted((a, b) => (a.measure.value - b.measure.value) * (isHigherBetter ? -1 : 1));
    const values = sorted.map(({ measure }) => measure.value);
    const places = sorted.map((each) => ({ ...each, rank: values.indexOf(each.measure.value) + 1 }));
    return { title: measureTitle(own[0].measure), isHigherBetter, places };
  });
}
