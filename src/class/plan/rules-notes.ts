import { resolve } from 'node:path';
import { shownLine } from '../../base/shown-text.ts';
import { requiredPoints } from '../../runner/config/resolve-config.ts';
import { courseOfSpec, type GradeSpec } from '../record/grade-spec.ts';

/**
 * Says what a run grades with. Paths cannot tell whether a config is the staff's or has come with a submission, so a person has
 * to see it.
 *
 * @param config the path of the file from which the spec was made.
 */
export function rulesNotes(spec: GradeSpec, config: string | undefined): string[] {
  const course = courseOfSpec(spec);
  const scenarios = course.tests.flatMap(({ kind, id, points, scenario }) =>
    kind === 'scenario'
      ? `the scenario ${id} (${scenario.at.file}${scenario.isHidden ? ', hidden' : ''}) is worth ${inPoints(points)}`
      : [],
  );
  const labs = (spec.scenarios ?? []).flatMap(({ lab, scenarios: [first] }) =>
    lab && first ? `the lab ${lab.name} has tests in ${first.at.file}` : [],
  );
  const totals = course.parts.flatMap(({ id, points, challenges }) => {
    const usual = requiredPoints({ tests: points, optional: [...challenges] });
    const total = spec.parts.find((part) => part.id === id)?.points ?? usual;
    return total === usual ? [] : `part ${id} has ${inPoints(total)} instead of the default ${usual}`;
  });
  const source = config === undefined ? 'grading without a config' : `grading with the config ${resolve(config)}`;
  return [source, ...labs, ...scenarios, ...totals].map((note) => shownLine(note));
}

function inPoints(count: number): string {
  return `${count} ${count === 1 ? 'point' : 'points'}`;
}
