import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { LabsError, orError } from '../src/base/errors.ts';
import { gradingPlan } from '../src/class/autograders/autograder-job.ts';
import { autograderSettings } from '../src/class/autograders/autograder-settings.ts';
import { gradeSpecFor } from '../src/class/plan/grade-spec-for.ts';
import { CourseSecret } from '../src/class/record/course-secret.ts';
import { unitsOf } from '../src/class/record/units.ts';
import { makePlan } from '../src/round/plan/make-plan.ts';
import { runContext, runsOf } from '../src/round/plan/plan.ts';
import { configJsonSchema } from '../src/runner/config/schema.ts';
import { folderWith } from './cli/labs.ts';

const deadline = '2026-10-01T23:59:00Z';
const folder = folderWith({ 'raft.ts': '' });
const secret = new CourseSecret('a secret of the staff');

/** Draws from the schema, so that a new key is drawn, too. `given` has the values of keys with names or paths. */
function drawn(schema, given, path = '') {
  if (path in given) return given[path];
  const { type, properties, required = [], minimum, maximum, oneOf = schema.anyOf } = schema;
  if (oneOf) return fc.oneof(...oneOf.map((each) => drawn(each, given, path)));
  if (schema.enum || 'const' in schema) return fc.constantFrom(...(schema.enum ?? [schema.const]));
  if (type === 'boolean') return fc.boolean();
  if (type === 'integer' || type === 'number') return fc.integer({ min: minimum, max: Math.min(maximum, minimum + 3) });
  if (type === 'array') return fc.array(drawn(schema.items, given, `${path}[]`), { minLength: 1, maxLength: 3 });
  if (properties === undefined) return fc.constant(undefined);
  const keys = Object.entries(properties).map(([key, each]) => {
    const value = drawn(each, given, `${path}.${key}`);
    const isAlways = required.includes(key) || ['course', 'handout', 'studentFiles', 'machine', 'grade'].includes(key);
    return [key, isAlways ? value : fc.oneof(fc.constant(undefined), value)];
  });
  return fc.record(Object.fromEntries(keys));
}

/** Configs, each with the parts that are typed on the command line. */
export function cases(names, keys) {
  const schema = configJsonSchema();
  const parts = fc.subarray(names, { minLength: 1 });
  const constants = {
    '.hidden': undefined,
    '.realClock': undefined,
    '.studentFiles': undefined,
    '.machine': 'wasm',
    ...keys,
  };
  const given = Object.fromEntries(Object.entries(constants).map(([key, value]) => [key, fc.constant(value)]));
  const assignment = fc.record({
    parts,
    deadline: fc.constant(deadline),
    suite: fc.constantFrom(undefined, 'course', 'all'),
  });
  return fc.tuple(
    drawn(schema, {
      ...given,
      '.ci.parts': parts,
      '.grade.parts': parts,
      '.grade.latePolicy.deadline': fc.constant(deadline),
      '.assignments': fc.record({ lab1: assignment, lab2: assignment }),
    }),
    fc.oneof(fc.constant([]), parts),
  );
}

export function saved(name, config) {
  writeFileSync(join(folder, name), JSON.stringify(config));
  return join(folder, name);
}

/** An autograder plans the runs and points of `labs grade`, or the export says why not. */
export function expectAgreement([config, typed]) {
  const path = saved('staff.json', config);
  const assignment = config.assignments && 'lab1';
  const options = { config: path, parts: typed.join() || undefined };
  const graded = orError(() => gradeSpecFor([undefined], { options, secret, assignment }));
  fc.pre(!(graded instanceof LabsError));
  const { spec } = graded;
  const { parts, written, warnings } = autograderSettings(config.assignments?.lab1.parts ?? typed, { path });
  const warnsOf = (key) => warnings.some((warning) => warning.includes(key));
  const units = unitsOf(spec, [{ digest: 'code' }]);
  expect(warnsOf('grade.heldOutSeeds')).toBe(units.some(({ isHeldOut }) => isHeldOut));
  expect(warnsOf('grade.latePolicy')).toBe(spec.latePolicy !== null);
  if (warnsOf('ci.parts')) return void expect([config.grade.parts, parts]).toEqual([undefined, config.ci.parts]);
  if (warnsOf('"suite"')) return void expect(config.assignments.lab2.parts).toEqual(parts);

  const ofJob = { config: saved('staff.json', written), submission: folder, findCode: true, originals: false };
  const plan = gradingPlan(makePlan('ci', parts, ofJob, graded.notes), undefined);
  const planned = runsOf(plan).map(({ test, seed }) => `${test.id}@${seed}`);
  expect(planned.sort()).toEqual(
    units.flatMap(({ testId, seed, isHeldOut }) => (isHeldOut ? [] : `${testId}@${seed}`)).sort(),
  );
  const { course } = runContext(plan);
  expect(course.parts).toEqual(expect.arrayContaining(spec.parts));
  const { limits, suite = 'all', strict, race } = plan.workspace.config;
  expect([course.rule, limits, suite, !strict, !race]).toEqual([
    spec.rule,
    spec.limits,
    spec.suite ?? 'all',
    !spec.strict,
    !spec.race,
  ]);
}
