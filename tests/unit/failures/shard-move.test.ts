import { expect, test } from 'vitest';
import { describeSeries, seriesOf } from '../../../src/failures/waits/exchange.ts';
import { stoppedMove } from '../../../src/failures/waits/shard-move.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';

const NAMES = ['server-100-0', 'server-101-0', 'server-101-1', 'controller 0', 'clerk 0'];
const [GIVER, FOLLOWER, LEADER, CONTROLLER, CLERK] = NAMES.keys();
const OK = '{"err":"OK"}';
const NOT_READY = '{"err":"ErrNotReady"}';
const WRONG_LEADER = '{"err":"ErrWrongLeader"}';

type Rpc = { atMs: number; from?: number; to: number; args?: string; value: string };

/** A run of 10 s, in which the giver offers shard 8 in some RPCs. In the end, the new owner refuses a clerk. */
function runOf(offers: Rpc[]) {
  const get = { atMs: 9_900, from: CLERK, to: LEADER, args: '{"key":"0"}', value: '{"err":"ErrWrongGroup"}' };
  const rpcs = [...offers, get].map((each) => ({ from: GIVER, args: '{"shard":8}', ...each }));
  const texts = [...new Set(rpcs.flatMap(({ args, value }) => [args, value]))];
  const boots = NAMES.map((_, node) => ({ node, atMs: 0, told: 'boot', role: { term: 1, isLeader: node === LEADER } }));
  return new RecordedRun({
    endMs: 10_000,
    nodes: NAMES.map((name, node) => ({ name, kind: node === CLERK ? 'client' : 'server' })),
    steps: [...boots, ...rpcs.map(({ atMs, to }) => ({ atMs, node: to }))].map((step, at) => ({
      event: at + 1,
      ...step,
    })),
    messages: rpcs.map(({ from, to, args, value }, at) => {
      const sent = boots.length + at + 1;
      const events = { sent, arrived: sent, replied: sent, returned: sent };
      return { from, to, method: 'Call', args: texts.indexOf(args), value: texts.indexOf(value), ...events };
    }),
    texts,
    faults: [],
    stops: [],
  });
}

const lately = (to: number, value: string) => Array.from({ length: 10 }, (_, at) => ({ atMs: 8_000 + at, to, value }));
const refusal = { atMs: 1_000, to: LEADER, value: NOT_READY };

test.each([
  [
    'was refused, and never repeated',
    [refusal],
    expect.stringContaining('has not repeated Call {shard: 8} between 1,000 ms and 10,000 ms'),
  ],
  ['has succeeded later', [refusal, { atMs: 1_100, to: LEADER, value: OK }], undefined],
  [
    'has succeeded at one server',
    [
      { ...refusal, value: OK },
      { atMs: 1_100, to: FOLLOWER, value: WRONG_LEADER },
    ],
    undefined,
  ],
  ['is of another shard', [{ ...refusal, args: '{"shard":3}' }], undefined],
  ['is still repeated', [refusal, ...lately(LEADER, NOT_READY)], undefined],
  ['only goes to a follower', lately(FOLLOWER, WRONG_LEADER), expect.stringContaining('does not try server-101-1')],
])('the move of a shard, if its offer %s', (_, offers, text) => {
  const run = runOf(offers);
  expect(stoppedMove(run, undefined, run.record.messages.at(-1))?.text).toEqual(text);
});

test.each([
  ['"wrongLeader":false', true],
  ['"wrongLeader":true', false],
  ['"err":"ErrWrongLeader"', false],
])('a reply with %s announces its configuration: %s', (fields, isAnnounced) => {
  const run = runOf([{ atMs: 1_000, to: CONTROLLER, value: `{${fields},"config":{"num":0,"shards":[0]}}` }]);
  const text = describeSeries(run, seriesOf(run, run.record.messages.slice(0, 1)));
  expect(text.includes('got configuration 0')).toBe(isAnnounced);
});
