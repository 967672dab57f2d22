import { expect, test } from 'vitest';
import { packedBytes } from '../../../src/base/packed-text.ts';
import { hasValueWith, hasWord } from '../../../src/scenarios/play/has-value-with.ts';
import { RaftMethods } from '../../../src/testkit/raft/messages/raft-methods.ts';

const snapshot = (command) => JSON.stringify({ lastIncludedIndex: 1, commands: [JSON.stringify(command)] });
const inGo = (text) => packedBytes(Buffer.from(text).toString('latin1'));

test.for([
  [{ prevLogIndex: 1, entries: [] }, 'x', false],
  [{ term: 1 }, '1', false],
  [{ entries: [{ command: 'a x' }] }, 'x', true],
  [{ data: snapshot('y') }, 'x', false],
  [{ data: snapshot('x') }, 'x', true],
  [{ data: inGo(snapshot('y')) }, 'x', false],
  [{ data: inGo(snapshot('"é"')) }, '"é"', true],
  [{ value: 'é 日本' }, '日本', true],
  [{ value: '{"a":1}' }, '{"a":1}', true],
])('%j contains %s: %s', ([message, text, expected]) => {
  expect(hasValueWith(JSON.stringify(message), text)).toBe(expected);
});

test.for([
  [{ prevLogIndex: 1 }, 'x', false],
  [{ index: 1, data: JSON.stringify({ x: 'a' }) }, 'x', true],
  [{ term: 1 }, '1', true],
  [{ term: 11 }, '1', false],
])('%j has the word %s: %s', ([message, text, expected]) => {
  expect(hasWord(JSON.stringify(message), text)).toBe(expected);
});

const [CANDIDATE, LEADER] = ['G1\t0\n', 'G1\t1\n'];
const [VOTE, APPEND, INSTALL] = ['RequestVote', 'AppendEntries', 'InstallSnapshot'];
const ALL_IN_ONE = { a: 1, log: null, data: '' };

test.for([
  [
    'a pre-vote',
    ['', { pre: true }, undefined],
    [CANDIDATE, { pre: false }, VOTE],
    [CANDIDATE, { pre: true }, undefined],
  ],
  [
    'bare heartbeats, and a late vote',
    [CANDIDATE, { a: 1 }, VOTE],
    [LEADER, { b: 1 }, APPEND],
    [LEADER, { a: 1 }, VOTE],
  ],
  [
    'one struct',
    [CANDIDATE, ALL_IN_ONE, VOTE],
    [LEADER, ALL_IN_ONE, APPEND],
    [LEADER, { ...ALL_IN_ONE, data: '{}' }, INSTALL],
  ],
  ['nested structs', [LEADER, { a: { log: ['{}'] } }, APPEND], [LEADER, { a: { data: '{}' } }, INSTALL]],
])('the RPCs of a Raft with one method and %s are recognized', ([, ...sends]) => {
  const world = { stepEffects: '' };
  const [from, to] = [{ disk: { snapshot: '{}' } }, {}];
  const methods = new RaftMethods(world, [[from, to]]);
  methods.onRole(from, 0, false);
  for (const [effects, args, expected] of sends) {
    world.stepEffects = effects;
    expect(methods.of({ from, to, method: 'Raft.Step', args: JSON.stringify(args) })).toBe(expected);
  }
});
