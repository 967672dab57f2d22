import { expect, test } from 'vitest';
import { GO_WORDING } from '../../../src/languages/go/build/advise.ts';
import { LoadedSubmission } from '../../../src/runner/submission/loaded-submission.ts';
import { withGoNames } from '../../../src/testkit/lab-test/go-names.ts';

test('methods get their names in Go, while English words and quoted values stay', () => {
  expect(withGoNames('start with getState(), restart() or persister.stateSize(), not "a \\" start()"')).toBe(
    'start with GetState(), restart() or persister.RaftStateSize(), not "a \\" start()"',
  );
});

test('a failure in Go has Go’s names in our sentences, and the student’s text as it was', () => {
  const failure = {
    property: 'start contract',
    statement: 'start() returns the index',
    message: 'server 0 said: start() failed',
    expected: 'start() accepts "put()"',
    actual: 'start() failed',
    hint: 'call snapshot() at maxRaftState',
    stack: '',
  };
  const run = { status: 'failed', failure };
  expect(new LoadedSubmission('', [], new Map(), GO_WORDING).explainFailure('raft', run).failure).toEqual({
    ...failure,
    statement: 'Start() returns the index',
    expected: 'Start() accepts "put()"',
    hint: 'call Snapshot() at maxraftstate',
  });
  expect(new LoadedSubmission('', [], new Map()).explainFailure('raft', run).failure).toEqual(failure);
});
