import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const BLOCKSTACK_BUGS: readonly SystemBug[] = [
  {
    id: 'BS01',
    name: 'last-wins',
    system: 'blockstack',
    bug: 'A registration replaces an earlier one of the same name.',
    rule: 'first come, first served (lecture 20)',
    expected: 'sequential-consistency',
    shownBy: { workload: 'names', topology: 'three-regions', faults: 'none', seeds: 3, requests: 50, ratePerS: 10 },
    patches: [{ file: 'blockstack/names.ts', find: 'if (current !== undefined) return;', replace: '' }],
  },
  {
    id: 'BS02',
    name: 'unconfirmed',
    system: 'blockstack',
    bug: 'A user relies on a name as soon as the registration is sent.',
    rule: 'the first record in the chain counts (lecture 20), and a record is in the chain when it is confirmed (lecture 19)',
    expected: 'sequential-consistency',
    shownBy: { workload: 'names', topology: 'three-regions', faults: 'none', seeds: 3, requests: 50, ratePerS: 10 },
    patches: [
      {
        file: 'blockstack/user.ts',
        find: 'return found?.owner === this.publicKey && found.zone === hashOf(zone);',
        replace: 'return found === null || found.owner === this.publicKey;',
      },
      {
        file: 'blockstack/user.ts',
        find: 'await this.wallet.confirmed(await this.reveal(name, zone), this.#runtime.options.confirmations);',
        replace: 'await this.reveal(name, zone);',
      },
    ],
  },
  {
    id: 'BS03',
    name: 'any-owner',
    system: 'blockstack',
    bug: 'After a registration, the user does not check who owns the name.',
    rule: 'of two who register the same name at the same time, the first in the chain has it (lecture 20)',
    expected: 'sequential-consistency',
    shownBy: { workload: 'names', topology: 'three-regions', faults: 'none', seeds: 3, requests: 50, ratePerS: 10 },
    patches: [
      {
        file: 'blockstack/user.ts',
        find: 'return found?.owner === this.publicKey && found.zone === hashOf(zone);',
        replace: 'return found !== null;',
      },
    ],
  },
  {
    id: 'BS04',
    name: 'looks-too-early',
    system: 'blockstack',
    bug: 'A user looks for the name after one confirmation, finds nothing, and assumes that the registration has failed.',
    rule: 'name servers count a record when it is confirmed (lecture 19), and the user has to wait as long',
    expected: 'sequential-consistency',
    shownBy: { workload: 'names', topology: 'three-regions', faults: 'none', seeds: 3, requests: 50, ratePerS: 10 },
    patches: [
      {
        file: 'blockstack/user.ts',
        find: 'await this.wallet.confirmed(await this.reveal(name, zone), this.#runtime.options.confirmations);',
        replace: 'await this.wallet.confirmed(await this.reveal(name, zone), 1);',
      },
    ],
  },
];
