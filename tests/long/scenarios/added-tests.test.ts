import { describe, expect, test } from 'vitest';
import { specifiedLabs } from '../../specified-labs.ts';

const play = specifiedLabs();
const FORGETS = ['persister.readState() ||', '', 'calls.ts'] as const;

describe.for(['random-faults', 'every-point'])('the added test %s', (name) => {
  test.for(['locks', 'bag', 'bank', 'gossip'])('passes the solution of %s', async (lab) => {
    const { status, failure } = await play(lab, { name });
    expect([status, failure]).toEqual(['passed', null]);
  });

  test.for([
    ['locks', ['if (name in holders) return WAIT;', ''], 'linearizability'],
    ['locks', ['id in results', 'false', 'calls.ts'], 'every-call-returns'],
    ['bag', ['items.pop()', 'items.at(-1)'], 'linearizability'],
    ['bank', ['if (isValid) Object', 'Object'], 'strict-serializability'],
    ['bank', FORGETS, 'strict-serializability'],
    ['gossip', ['at !== env.me', 'false'], 'convergence'],
    ['gossip', ['versions[key]?.value ?? null', 'null'], 'causal-consistency'],
  ] as const)('catches in %s: %j', async ([lab, bug, rule]) => {
    const { status, failure } = await play(lab, { name, bug });
    expect([status, failure?.rule]).toEqual(['failed', `${lab}.${rule}`]);
  });

  test('makes the final checks', async () => {
    const change = ["level: 'causal-consistency'", "level: 'monotonic-writes'"] as const;
    const { failure } = await play('gossip', { name, change, bug: ['versions[key]?.value ?? null', 'null'] });
    expect([failure.rule, failure.scenario.text]).toEqual([
      'gossip.durable',
      expect.stringContaining('assert.notEqual'),
    ]);
  });
});
