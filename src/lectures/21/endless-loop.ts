import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { Person, people } from './people.ts';

export const endlessLoop: Question = {
  id: 'endless-loop',
  question: 'Q calls a contract that loops forever, with 100,000 gas at 1 wei each. What does Q pay?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    const q = new Person(stage, 'Q');
    const loop = await q.deploys('ShareholderThatLoops');
    const before = await q.balance();
    const { error } = await q.calls(loop, 'take', [], { gasLimit: 100_000 });
    return `${before - (await q.balance())} wei (${error})`;
  },
  answer: '100000 wei (out of gas)',
  ruleOff: {
    rule: 'gas is paid for what was computed, also when the transaction is aborted (lecture 21: Turing-complete, hence gas)',
    bug: 'An aborted transaction costs nothing.',
    patches: [
      {
        file: 'ethereum/apply-transaction.ts',
        find: 'const receipt = await runMessage(machine, { ...transaction, from });',
        replace:
          'const ran = await runMessage(machine, { ...transaction, from });\nconst receipt = { ...ran, gasUsed: ran.error === null ? ran.gasUsed : 0 };',
      },
    ],
  },
  anomaly: '0 wei (out of gas)',
};
