import { expect, it } from 'vitest';
import { LabsError } from '../../../src/base/errors.ts';
import { finalPlan } from '../../../src/round/stand-ins.ts';

const [MAPREDUCE, RAFT] = [{ name: 'mapreduce' }, { name: 'raft' }];
const PLAN = {
  tests: [{ test: { id: '2A/initial-election', entry: RAFT } }, { test: { id: '1/wc', entry: MAPREDUCE } }],
  standIns: [{ test: { id: '1/TestWc', lab: MAPREDUCE } }],
};

it.each([
  ['our tests build', false, undefined],
  ['the student’s files do not compile', false, 'build-error'],
  ['the code needs something that our tests lack', true, 'not-simulated'],
  ['our tests call a function that the code lacks', true, 'missing-function'],
  ['the machine is out of memory', false, 'machine-exhausted'],
])('if %s, the course’s tests stand in: %s', async (_, isNeeded, code) => {
  const built = [];
  const { tests } = await finalPlan(PLAN, {
    async errorOf(lab) {
      built.push(lab);
      return code && new LabsError(code, 'an error');
    },
  });
  expect(tests).toEqual(isNeeded ? [...PLAN.tests, ...PLAN.standIns] : PLAN.tests);
  expect(built).toEqual([MAPREDUCE]);
});
