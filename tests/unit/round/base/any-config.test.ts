import * as fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { LabsError } from '../../../../src/base/errors.ts';
import { configJsonSchema } from '../../../../src/runner/config/schema.ts';
import { folderWith } from '../../../cli/labs.ts';
import { plannedChange } from '../../../pull-requests/planned-change.ts';
import { commit, requiring } from '../../../pull-requests/repository.ts';

interface Schema {
  type?: string;
  const?: unknown;
  enum?: unknown[];
  anyOf?: Schema[];
  oneOf?: Schema[];
  minimum?: number;
  maximum?: number;
  items?: Schema;
  required?: string[];
  properties?: Record<string, Schema>;
  additionalProperties?: Schema;
}

const SEED = 6824;
const DRAWS_PER_KEY = 3;
const FAILING = '2A/two-candidates';
const PASSING = '2A/initial-election';

/** Random letters would only give invalid configs. `good` has another Raft. */
const TEXTS: Record<string, string[]> = {
  submission: ['good'],
  entries: ['good/raft.ts'],
  deadline: ['2026-10-01T23:59:00Z'],
  timeZone: ['UTC'],
  packages: ['good'],
};
const KEYS: Record<string, string[]> = { parts: ['2A'], tests: [PASSING, FAILING] };

function valuesOf(schema: Schema, name: string): fc.Arbitrary<unknown> {
  const { type, minimum = 0, maximum = 1, items = {}, properties, additionalProperties = {}, required = [] } = schema;
  const choices = schema.anyOf ?? schema.oneOf;
  if (choices) return fc.oneof(...choices.map((choice) => valuesOf(choice, name)));
  if (schema.enum || 'const' in schema) return fc.constantFrom(...(schema.enum ?? [schema.const]));
  if (type === 'boolean') return fc.boolean();
  if (type === 'string') return fc.constantFrom(...(TEXTS[name] ?? [PASSING]));
  if (type === 'array') return fc.array(valuesOf(items, name), { minLength: 1, maxLength: 2 });
  if (type !== 'object') return fc.constantFrom(minimum, name === 'seeds' ? 2 : maximum);
  if (properties === undefined)
    return fc.dictionary(fc.constantFrom(...(KEYS[name] ?? ['raft'])), valuesOf(additionalProperties, name), {
      minKeys: 1,
    });
  const fields = Object.entries(properties).map(([key, field]) => [key, valuesOf(field, key)]);
  return fc.record(Object.fromEntries(fields), { requiredKeys: required });
}

const { properties = {} } = configJsonSchema() as Schema;
const single = [];
for (const [key, schema] of Object.entries(properties)) {
  const values = await fc.sample(valuesOf(schema, key), { seed: SEED, numRuns: DRAWS_PER_KEY });
  single.push(...values.map((value) => ({ [key]: value })));
}
const groups = await fc.sample(fc.subarray(single, { minLength: 3, maxLength: 5 }), { seed: SEED, numRuns: 8 });
const combined = groups.map((changes) => Object.assign({}, ...changes));
const drawn = [...new Set([...single, ...combined].map((change) => JSON.stringify(change)))];

/** The base requires a whole part, since a test that is named counts whatever the other keys say. */
const parts = { 'raft/election': { points: 2, tests: { [PASSING]: 1, [FAILING]: 1 } } };

const cwd = commit(folderWith({ 'raft.ts': '', 'good/raft.ts': '' }), requiring(['2A'], { parts }));

/** The code, the rules and the first run with which the job's first pass tries the test that finds a regression. */
function trialIn({ plans: [{ tests, workspace }], required }) {
  const { test, runs, points } = tests.find((each) => each.test.id === FAILING);
  const { limits, entries, grade } = workspace.config;
  const { races: _, ...variation } = test.variation ?? {};
  const code = { folder: workspace.submission.folder, entries };
  return {
    code,
    limits,
    variation,
    points,
    rule: grade.rule,
    seed: runs[0].seed,
    isRequired: required.includes(FAILING),
  };
}

let unchanged: ReturnType<typeof trialIn>;
beforeAll(async () => {
  unchanged = trialIn(await plannedChange(cwd, {}));
  expect(unchanged.isRequired).toBe(true);
});

it.each(drawn)(`a change with %s is refused, or judged by the base’s rules (seed ${SEED})`, async (change) => {
  const job = await plannedChange(cwd, requiring(['2A'], { parts, ...JSON.parse(change) })).catch((error) => error);
  if (job instanceof LabsError) expect(job.message).toMatch(/grading\.config\.json|handout|no part|no test/);
  else expect(trialIn(job)).toEqual(unchanged);
});
