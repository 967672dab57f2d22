import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const BITCOIN_BUGS: readonly SystemBug[] = [
  {
    id: 'B01',
    name: 'spent-twice-in-block',
    system: 'bitcoin',
    bug: 'A transaction may spend a coin that an earlier transaction of the same block has spent.',
    rule: 'a transaction is valid only if no other one spends its coins (lecture 19, checks of a new block)',
    expected: 'sequential-consistency',
    shownBy: { workload: 'pairs', topology: 'three-regions', faults: 'none', seeds: 3, clients: 10, requests: 20 },
    patches: [{ file: 'bitcoin/coins.ts', find: 'if (this.spent.has(id)) return undefined;', replace: '' }],
  },
  {
    id: 'B02',
    name: 'unconfirmed',
    system: 'bitcoin',
    bug: 'A payment counts as soon as a peer knows of it.',
    rule: 'Z waits until the payment is in the chain, and for some blocks more (lecture 19, double spending)',
    expected: 'sequential-consistency',
    shownBy: {
      workload: 'write-heavy',
      topology: 'three-regions',
      faults: 'none',
      seeds: 3,
      clients: 10,
      requests: 30,
    },
    patches: [
      {
        file: 'bitcoin/wallet.ts',
        find: '(view.confirmations[i] ?? 0) >= confirmations',
        replace: 'view.confirmations[i] !== null',
      },
    ],
  },
];
