import { twoPhaseCommit } from '../../compare/systems/two-phase-commit.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { BANK, openAccounts, TRANSFER, untilPrepared } from './cast.ts';

export const secondCommit: Question = {
  id: 'second-commit',
  question: `${BANK} T1’s COMMIT reaches B twice. Between the two, T2 puts 5 into y. What is y?`,
  system: twoPhaseCommit,
  topology: datacenter,
  async play(stage) {
    const { b, tc, one, two } = await openAccounts(stage);
    const before = await stage.call<number>(b, 'prepared');
    const t1 = stage.request(one, ...TRANSFER);
    await untilPrepared(stage, b, before);
    const twice = (duplicateProbability: number) =>
      stage.faults.inject({
        kind: 'link-quality',
        from: [tc.id],
        to: [b.id],
        change: { duplicateProbability, duplicateDelayMs: [100, 100] },
      });
    twice(1);
    await t1;
    twice(0);
    await stage.write(two, 'y', '5');
    await stage.sleep(200);
    return `y = ${Number.parseInt((await stage.read(two, 'y')).y ?? '', 10)}`;
  },
  answer: 'y = 5',
  ruleOff: 'TP06',
  anomaly: 'y = 9',
};
