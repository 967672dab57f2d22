import { describe, expect, test } from 'vitest';
import { isRefuted, KINDS } from '../../../../src/testkit/lab-test/observations/observation.ts';
import { playExample } from './example.ts';
import { examples as anomalies } from './examples/anomalies.ts';
import { examples as calls } from './examples/calls.ts';
import { examples as configurations } from './examples/configurations.ts';
import { examples as counter } from './examples/counter.ts';
import { examples as elections } from './examples/elections.ts';
import { examples as glomers } from './examples/glomers.ts';
import { examples as jobs } from './examples/jobs.ts';
import { examples as keyValue } from './examples/key-value.ts';
import { examples as limits } from './examples/limits.ts';
import { examples as logs } from './examples/logs.ts';
import { examples as ownLabs } from './examples/own-labs.ts';
import { examples as shards } from './examples/shards.ts';

const TOPICS = Object.entries({
  anomalies,
  calls,
  configurations,
  counter,
  elections,
  glomers,
  jobs,
  keyValue,
  limits,
  logs,
  ownLabs,
  shards,
});

test('every kind of observation has an example', () => {
  expect(TOPICS.flatMap(([, examples]) => Object.keys(examples)).sort()).toEqual(Object.keys(KINDS).sort());
});

describe.each(TOPICS)('%s', (_, examples) => {
  test.each(Object.entries(examples))(
    'the verifier of %s accepts the faulty run, and refutes the same claim about the correct one',
    async (kind, example) => {
      const { noticed, record } = await playExample(example);
      expect(noticed.map(({ observation }) => observation?.kind)).toContain(kind);
      const claim = noticed.find(({ observation }) => observation?.kind === kind);
      expect(isRefuted(claim, record)).toBe(false);
      expect(isRefuted(claim, (await playExample(example, { isCorrect: true })).record)).toBe(true);
    },
  );
});
