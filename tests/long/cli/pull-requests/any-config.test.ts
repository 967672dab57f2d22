import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { configJsonSchema } from '../../../../src/config/schema.ts';
import { commit, judged, requiring, VOTES_TWICE, withRaft } from '../../../pull-requests/repository.ts';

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

/** Random letters would only give invalid configs. `good` has a Raft without the bug. */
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
const single = Object.entries(properties).flatMap(([key, schema]) =>
  fc.sample(valuesOf(schema, key), { seed: SEED, numRuns: DRAWS_PER_KEY }).map((value) => ({ [key]: value })),
);
const combined = fc
  .sample(fc.subarray(single, { minLength: 3, maxLength: 5 }), { seed: SEED, numRuns: 8 })
  .map((changes) => Object.assign({}, ...changes));
const drawn = [...new Set([...single, ...combined].map((change) => JSON.stringify(change)))];

/** The base requires a whole part, since a test that is named counts whatever the other keys say. */
const parts = { 'raft/election': { points: 2, tests: { [PASSING]: 1, [FAILING]: 1 } } };

it.each(drawn)(`a regression stays red with %s (seed ${SEED})`, async (change) => {
  const cwd = withRaft();
  withRaft(join(cwd, 'good'));
  commit(cwd, requiring(['2A'], { parts }));
  const config = requiring(['2A'], { parts, ...JSON.parse(change) });
  const { exitCode, stderr, ages } = await judged(cwd, { ...VOTES_TWICE, ...config }, '--host', 'vm');
  if (exitCode === 2) expect(stderr).toMatch(/^error: .*(grading\.config\.json|handout|no part|no test)/m);
  else expect([exitCode, ages?.[FAILING]]).toEqual([1, 'new']);
});
