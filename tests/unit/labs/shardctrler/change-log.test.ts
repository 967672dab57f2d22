import { expect, test } from 'vitest';
import { type Change, ChangeLog } from '../../../../src/labs/shardctrler/change-log.ts';
import type { Config } from '../../../../src/sdk/shardctrler.ts';
import { verdict } from '../../testkit/raft/raft-events.ts';

const joinOne: Change = { op: 'join', groups: { 1: ['1'] } };
const joinTwo: Change = { op: 'join', groups: { 2: ['2'] } };
const move: Change = { op: 'move', shard: 0, gid: 2 };

/** Configurations from the owners of their shards. Each owner is a group. */
function configs(...owners: string[]): Config[] {
  return ['0000000000', ...owners].map((digits, num) => {
    const shards = [...digits].map(Number);
    return { num, shards, groups: Object.fromEntries(shards.filter(Boolean).map((gid) => [gid, [`${gid}`]])) };
  });
}

function inTurn(...changes: Change[]): ChangeLog {
  const log = new ChangeLog();
  for (const change of changes) log.onChange(change)();
  return log;
}

function message(log: ChangeLog, ...owners: string[]): unknown {
  const found = verdict(() => log.check(configs(...owners)));
  return found === 'legal' ? found : (found as { message: string }).message;
}

test('concurrent changes may take effect in any order, and others only in their own', () => {
  const concurrent = new ChangeLog();
  for (const onReturn of [joinOne, joinTwo].map((change) => concurrent.onChange(change))) onReturn();
  expect(message(concurrent, '2222222222', '1111122222')).toBe('legal');
  expect(message(inTurn(joinOne, joinTwo), '2222222222', '1111122222')).toBe(
    'the join of group 2 took effect before an operation that preceded it',
  );
});

test('a move of a shard that is there already makes at most one configuration', () => {
  const both = ['1111111111', '2222211111'];
  const log = inTurn(joinOne, joinTwo, move);
  expect(message(log, ...both)).toBe('legal');
  expect(message(log, ...both, '2222211111')).toBe('legal');
  expect(message(log, ...both, '2222211111', '2222211111')).toBe(
    'after 3 joins, leaves and moves, the configuration number went from 0 to 4',
  );
});

test('any other change makes exactly its own configuration', () => {
  const both = ['1111111111', '1111122222'];
  const log = inTurn(joinOne, joinTwo, move);
  expect(message(log, ...both, '2111122222')).toBe('legal');
  expect(message(log, ...both)).toBe('the move of shard 0 to group 2 returned, but had no effect');
  expect(message(log, ...both, '2111112222')).toBe(
    'no requested join, leave or move turns configuration 2 into configuration 3',
  );
});

test('a query sees the changes that returned before its call', () => {
  const [first] = configs() as [Config];
  const concurrent = new ChangeLog();
  const onAnswer = concurrent.onQuery(-1);
  concurrent.onChange(joinOne)();
  onAnswer(first, []);
  expect(message(concurrent, '1111111111')).toBe('legal');

  const later = inTurn(joinOne);
  later.onQuery(-1)(first, []);
  expect(message(later, '1111111111')).toBe('query(-1) returned a stale configuration');
});
