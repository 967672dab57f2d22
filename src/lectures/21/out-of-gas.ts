import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { company, paidOf, people } from './people.ts';

export const outOfGas: Question = {
  id: 'out-of-gas',
  question:
    'A contract pays dividends to three shareholders, one after the other. The gas runs out at the third. Who has been paid?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    const { y, dividends, holders } = await company(stage, ['Shareholder', 'Shareholder', 'Shareholder']);
    const { error } = await y.calls(dividends, 'pay', [10], { gasLimit: 120_000 });
    return `${await paidOf(y, holders)} of three (${error})`;
  },
  answer: '0 of three (out of gas)',
  ruleOff: {
    rule: 'a transaction that runs out of gas is aborted, and all that it has written is undone (lecture 21)',
    bug: 'The EVM stops, and leaves the state as it is.',
    patches: [
      {
        file: 'ethereum/world-state.ts',
        find: 'return createEVM({ common: COMMON, stateManager: this.accounts, blockchain });',
        replace:
          'return createEVM({ common: COMMON, stateManager: this.accounts, blockchain }).then((evm) => { evm.journal.revert = () => evm.journal.commit(); return evm; });',
      },
    ],
  },
  anomaly: '2 of three (out of gas)',
};
