import { expect, test } from 'vitest';
import { brokenInRaft } from '../../../../src/testkit/raft/lemmas/proofs.ts';
import { recordedRun } from '../../../scenario/search/broken-rules.ts';

const TESTS = ['raft/election/swarm', 'raft/log/swarm', 'raft/persistence/swarm', 'raft/snapshots/swarm'];

test.each(['labs', 'second-raft'].flatMap((solution) => TESTS.map((name) => [solution, name] as const)))(
  'the correct Raft in %s is accused of nothing in %s, whatever is said to have failed',
  async (solution, name) => {
    const { run, failure } = await recordedRun(name, [], solution);
    expect(failure).toBeNull();
    const told = { event: 0, evidence: [], stack: '' };
    expect(
      brokenInRaft({ run, question: { ...told, kind: 'wrong-value', property: 'election safety' } }),
    ).toBeUndefined();
    expect(
      brokenInRaft({ run, question: { ...told, kind: 'wrong-value', property: 'state machine safety' } }),
    ).toBeUndefined();
    expect(brokenInRaft({ run, question: { ...told, kind: 'hang', property: 'agreement' } })).toBeUndefined();
  },
);
