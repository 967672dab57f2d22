import { expect, test } from 'vitest';
import { stateAt } from '../../../src/failures/record/saved-state.ts';
import { recordedRun } from '../../scenario/search/broken-rules.ts';

const file = 'raft/saved-state.ts';

test('a saved log has its indices, whatever the snapshot’s index is called', async () => {
  const lastState = async (name: string) => {
    const { run } = await recordedRun('raft/snapshots/snapshot-basic', [
      { file, find: 'JSON.stringify(rest)', replace: `JSON.stringify(rest).replace('lastIncludedIndex', '${name}')` },
      { file, find: 'JSON.parse(text)', replace: `JSON.parse(text.replace('${name}', 'lastIncludedIndex'))` },
    ]);
    const { snapshotIndex, log } = stateAt(run, 0, Number.POSITIVE_INFINITY);
    return { snapshotIndex, log };
  };
  const usual = await lastState('lastIncludedIndex');
  expect(usual.snapshotIndex).toBeGreaterThan(0);
  expect(await lastState('entriesBeforeOurs')).toEqual(usual);
});
