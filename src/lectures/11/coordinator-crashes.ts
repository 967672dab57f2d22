import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { audit, BANK, inWords, openAccounts, transferWithoutEnd, untilPrepared } from './cast.ts';

export const coordinatorCrashes: Question = {
  id: 'coordinator-crashes',
  question: `${BANK} The coordinator TC sends COMMIT to A, crashes before it can tell B, and comes back. T2 reads x and y. What does it print?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, tc, one, two } = await openAccounts(stage);
    const t1 = await transferWithoutEnd(stage, one);
    void t1.commit();
    await untilPrepared(stage, b);
    stage.faults.inject({ kind: 'crash-point', node: tc.id, after: 'send', skip: 0 });
    await stage.sleep(100);
    stage.restart(tc);
    await stage.sleep(100);
    return inWords(await audit(stage, two));
  },
  answer: 'T2 sees x = 11 and y = 9: all of T1',
  ruleOff: {
    rule: 'TC must write COMMIT to disk before sending COMMIT msgs (lecture 11)',
    bug: 'The coordinator keeps its decision in memory.',
    patches: [
      {
        file: 'two-phase-commit/coordinator-server.ts',
        find: 'log.append(record);',
        replace: "if (record.type === 'lead') log.append(record);\n      else state.apply(record);",
      },
    ],
  },
  anomaly: 'T2 sees x = 11 and y = 10: half of T1',
};
