import { expect, test } from 'vitest';
import { LAB_BUGS } from '../../../reference/planted-bugs/labs/index.ts';
import { runScenario } from '../../scenario/services/run-scenario.ts';

/** The planted bugs of the services, which are everything but MapReduce and Raft. */
const PLANTED = LAB_BUGS.filter(({ part }) => !/^(mapreduce|raft)\b/.test(part));

/** The first bug of each part. `tests/long/selfcheck/selfcheck.test.ts` has them all. */
for (const bug of new Map(PLANTED.toReversed().map((each) => [each.part, each])).values()) {
  const { scenario, id, name, expected, control } = bug;
  const title =
    control === undefined
      ? `${scenario} catches ${id} ${name}, for the right reason`
      : `${scenario} passes with ${id} ${name}: ${control}`;
  test(title, async () => {
    const { status, failure } = await runScenario(bug);
    if (control === undefined) expect(expected).toContain(failure?.property);
    else expect({ status, failure }).toEqual({ status: 'passed', failure: null });
  });
}
