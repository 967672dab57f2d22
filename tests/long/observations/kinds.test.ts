import { describe, expect, test } from 'vitest';
import { isRefuted, KINDS } from '../../../src/testkit/lab-test/observations/observation.ts';
import { playExample } from './example.ts';

const TOPICS = await Promise.all(
  [
    'calls',
    'elections',
    'logs',
    'limits',
    'anomalies',
    'key-value',
    'counter',
    'configurations',
    'shards',
    'jobs',
    'glomers',
  ].map(async (topic) => [topic, (await import(`./examples/${topic}.ts`)).examples]),
);

test('every kind of observation has an example', () => {
  expect(TOPICS.flatMap(([, examples]) => Object.keys(examples)).sort()).toEqual(Object.keys(KINDS).sort());
});

describe.each(TOPICS.filter(([, examples]) => Object.keys(examples).length > 0))('%s', (_, examples) => {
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
