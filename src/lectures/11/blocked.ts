import { twoPhaseCommit, twoPhaseCommitWith } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { BANK, openAccounts, TRANSFER, untilPrepared } from './cast.ts';

export const blocked: Question = {
  id: 'blocked',
  question: `${BANK} A and B have voted YES, and the coordinator TC is down for 10 s. How long does x stay locked?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, tc, one, two } = await openAccounts(stage);
    void stage.request(one, ...TRANSFER).catch(() => {});
    await untilPrepared(stage, b);
    stage.crash(tc);
    const crashedAtMs = stage.world.nowMs;
    const x = stage.read(two, 'x').then(() => stage.world.nowMs - crashedAtMs);
    await stage.sleep(10_000);
    stage.restart(tc);
    return `for ${Math.round((await x) / 1_000)} s`;
  },
  answer: 'for 10 s',
  ruleOff: {
    rule: 'the commit/abort decision is made by a single entity, TC (lecture 11)',
    bug: 'The coordinator is replicated with Raft: the lecture’s plan for high availability and atomic commit.',
    playedOn: twoPhaseCommitWith({ coordinatorReplicas: 3 }),
  },
  anomaly: 'for 1 s',
};
