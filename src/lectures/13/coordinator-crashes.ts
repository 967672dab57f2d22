import { spanner } from '../../compare/systems/spanner.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { leaderOf, nameParties, replicasOf } from './leader-of.ts';

export const coordinatorCrashes: Question = {
  id: 'coordinator-crashes',
  question:
    'The coordinator tells the client that x = 1 and y = 1 are committed, and crashes before it can tell the group of y. Is half of the transaction lost?',
  system: spanner,
  topology: threeRegions,
  async play(stage) {
    const coordinator = await leaderOf(stage, 'x');
    const client = stage.clientAt(stage.deployment.siteOf(coordinator));
    nameParties(stage, { client });
    const cut = (isCut: boolean) => {
      const to = replicasOf(stage, 'y').map(({ id }) => id);
      stage.faults.inject({ kind: 'cut', from: [coordinator.id], to, isCut });
    };
    // The group of y can vote, but hears nothing.
    cut(true);
    await stage.request(client, { op: 'write', key: 'x', value: '1' }, { op: 'write', key: 'y', value: '1' });
    stage.crash(coordinator);
    cut(false);
    await stage.sleep(10_000);
    const { x, y } = await stage.read(client, 'x', 'y');
    const found = `x = ${x ?? 0}, y = ${y ?? 0}`;
    return found === 'x = 1, y = 1' ? `no: ${found}` : `yes: ${found}`;
  },
  answer: 'no: x = 1, y = 1',
  ruleOff: {
    rule: 'the coordinator logs its decision via Paxos, and the next leader tells it (lecture 13: replicating the TC solves this problem)',
    bug: 'Only the leader that decided knows the outcome; the next one treats the transaction as undecided, and aborts it.',
    patches: [
      {
        file: 'spanner/group-state.ts',
        find: 'if (decision !== undefined) return decision.outcome;\n    if (!this.isOver(tid)) return undefined;',
        replace: 'if (decision !== undefined || !this.isOver(tid)) return undefined;',
      },
      {
        file: 'spanner/coordinator.ts',
        find: 'for (const tid of this.#leader.state.decisions.keys()) void this.#publish(tid);',
        replace: '',
      },
    ],
  },
  anomaly: 'yes: x = 1, y = 0',
};
