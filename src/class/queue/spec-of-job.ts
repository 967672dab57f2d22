import { filesWith } from '../../testkit/lab-test/user-scenario.ts';
import { courseOfSpec, type GradeSpec, testOfSpec } from '../record/grade-spec.ts';
import type { UnitJob } from './unit-job.ts';

/** What a worker needs of a spec for one test. Only the jobs of a scenario carry its code. */
export function specOfJob(spec: GradeSpec, testId: string): UnitJob['spec'] {
  const { limits, entries, host, suite, strict, race, waive, raceSeed, handout } = spec;
  const scenario = spec.scenarios && testOfSpec(spec, testId).scenario;
  return {
    limits,
    entries,
    host,
    courseId: courseOfSpec(spec).id,
    ...(handout && { handout }),
    ...(suite && { suite }),
    ...(strict && { strict }),
    ...(waive && { waive }),
    ...(race && { race }),
    ...(raceSeed !== undefined && { raceSeed }),
    ...(scenario && { scenarios: filesWith([scenario]) }),
  };
}
