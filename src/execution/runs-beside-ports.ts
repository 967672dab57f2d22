import { groupBy } from '../base/group-by.ts';
import { type Course, testsOf } from '../labs/courses/course.ts';
import { isPortOf, isSearch, type LabTest, partOf } from '../testkit/lab-test/lab-test.ts';
import type { PlannedRun } from './plan.ts';

/**
 * The runs of the handout's own tests that belong to a plan: all of a part whose ports are all in the plan, and otherwise those of the planned ports.
 *
 * @param hasAllSeeds true to give them the seeds of the ports, instead of the first one.
 */
export function runsBesidePorts(
  plannedRuns: readonly PlannedRun[],
  course: Course,
  hasAllSeeds: boolean,
): PlannedRun[] {
  const isPort = (test: LabTest) => !test.isExtra && !isSearch(test) && test.original === undefined;
  const planned = new Set(plannedRuns.map(({ test }) => test));
  const ofPorts = plannedRuns.filter(({ test, variation }) => isPort(test) && variation === undefined);
  return [...groupBy(ofPorts, ({ test }) => partOf(test.id))].flatMap(([part, runs]) => {
    const ports = testsOf(course, part).filter(isPort);
    const own = (course.unlisted ?? []).filter((test) => test.original && partOf(test.id) === part);
    const portsOf = ({ title }: LabTest) => ports.filter((port) => isPortOf(port, title));
    const isWhole = ports.every((port) => planned.has(port));
    const isWanted = (test: LabTest) => {
      // Plugins are built only for somebody who has named single tests.
      if (test.original?.needsPlugins && (isWhole || test.entry.machine !== 'native')) return false;
      if (portsOf(test).length > 0) return portsOf(test).some((port) => planned.has(port));
      // A part may have two labs, of which the student has begun one.
      const labs = own
        .filter(({ entry }) => entry === test.entry)
        .flatMap(portsOf)
        .map(({ entry }) => entry);
      return ports.every(
        (port) => planned.has(port) || port.isChallenge || (labs.length > 0 && !labs.includes(port.entry)),
      );
    };
    const seeds = hasAllSeeds ? [...new Set(runs.map(({ seed }) => seed))] : [runs[0].seed];
    const runsOf = (test: LabTest) => seeds.map((seed): PlannedRun => ({ test, seed, isBesidePorts: true }));
    return own.filter((test) => !planned.has(test) && isWanted(test)).flatMap(runsOf);
  });
}
