import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const ETHEREUM_BUGS: readonly SystemBug[] = [
  {
    id: 'Y01',
    name: 'outcome-guessed',
    system: 'ethereum',
    bug: 'A wallet reports the result of a trial run, and not the result in the chain.',
    rule: 'a transaction runs after all those before it in the chain, which nobody knows beforehand (lecture 21)',
    expected: 'serializability',
    shownBy: { workload: 'pairs', topology: 'three-regions', faults: 'none', seeds: 3, clients: 6, requests: 24 },
    patches: [
      {
        file: 'ethereum/wallet.ts',
        find: 'return this.resultOf(contract.name, method, await this.confirm(await this.sign(contract, method, args, choices)));',
        replace:
          'const guess = await this.read(contract, method, args); await this.confirm(await this.sign(contract, method, args, choices)); return guess;',
      },
    ],
  },
];
