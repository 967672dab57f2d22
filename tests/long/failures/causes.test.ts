import { describe, expect, test } from 'vitest';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import type { Bug } from '../../scenario/search/buggy.ts';
import { explained } from '../../scenario/search/explained.ts';

const bug = (file: string, from: string, to: string): Bug => ({ file: `${file}.ts`, from, to });

/** The wrong steps, each with the first three lines behind the failure. */
async function causesOf(name: string, ...bugs: Bug[]): Promise<string> {
  const { explanation, suspects } = await explained(name, bugs);
  const quoted = suspects.slice(0, 3).map(({ text }) => text);
  return explanation.keyEvents
    .filter(({ role, isCause }) => role === 'mistake' || isCause)
    .map((each) => `${each.role === 'mistake' ? '✗ ' : ''}${sentenceOf(explanation.run, each)} | ${quoted.join(' | ')}`)
    .join('\n');
}

describe('a wrong output leads', () => {
  test('to the rename that has given a file its wrong name', async () => {
    const named = bug('mapreduce/run-reduce', 'outputName(number)', "outputName(number) + '-' + env.pid");
    expect(await causesOf('mapreduce/wc', named)).toMatch(
      /^✗ worker \d renames \S+ to mr-out-\d-\d+ \| .*'-' \+ env\.pid/,
    );
  });

  test('to the map task that has put the key into another partition', async () => {
    const shifted = bug('mapreduce/run-map', 'ihash(pair.key) %', '(ihash(pair.key) + number) %');
    expect(await causesOf('mapreduce/wc', shifted)).toMatch(
      /^✗ worker \d puts "\w+" into mr-\d-\d, but the map of .* \| .*ihash/,
    );
  });
});

describe('a wrong configuration leads', () => {
  test('to the step that has computed it, and not to the query', async () => {
    const greedy = bug(
      'shardctrler/rebalance',
      'Math.floor(shards.length / gids.length)',
      'Math.max(1, Math.floor(shards.length / gids.length))',
    );
    expect(await causesOf('shardctrler/more-groups-than-shards', greedy)).toMatch(
      /^controller \d applies (join|leave)\(.*, and makes configuration \d+ \| \S/,
    );
  });

  test('to the step that has changed it later', async () => {
    const shared = bug(
      'shardctrler/configurations',
      'isPossible ? config.shards.with(change.shard, change.gid) : [...config.shards];',
      'config.shards; shards[change.shard] = change.gid;',
    );
    expect(await causesOf('shardctrler/move', shared)).toMatch(
      /^✗ controller \d applies move\(.*changes the existing configuration.* \| .*shards\[change\.shard\] =/,
    );
  });
});

test('a server that keeps too much leads to the write to its largest table', async () => {
  const keeps = bug('kvappend', "op === 'append' ? old : '';", 'old;');
  expect(await causesOf('kvappend/mem-put', keeps)).toMatch(
    /^server writes to \S+, which has 2 elements and about 257 kB at the end \| .*\.set\(/,
  );
});
