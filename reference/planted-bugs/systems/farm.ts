import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const FARM_BUGS: readonly SystemBug[] = [
  {
    id: 'F01',
    name: 'no-validate',
    system: 'farm',
    bug: 'Objects that a transaction only reads are not checked again before the commit.',
    rule: 'a changed version or a lock on what was read aborts the transaction (lecture 14, VALIDATE)',
    expected: 'strict-serializability',
    shownBy: { workload: 'pairs', topology: 'rack', faults: 'none', seeds: 5 },
    patches: [
      {
        file: 'farm/commit.ts',
        find: 'if (!(await this.#lock()) || !(await validate())) {',
        replace: 'if (!(await this.#lock())) {',
      },
    ],
  },
  {
    id: 'F04',
    name: 'no-commit-backup',
    system: 'farm',
    bug: 'The writes of a transaction are not sent to the backups.',
    rule: 'all writes are on all f+1 replicas before the first COMMIT-PRIMARY (lecture 14, fault tolerance)',
    expected: 'strict-serializability',
    shownBy: { workload: 'bank', topology: 'rack', faults: 'primary-crash', seeds: 5, requests: 1500, ratePerS: 5000 },
    patches: [
      {
        file: 'farm/commit.ts',
        find: "    await this.#appendTo(this.#backups, (node) => this.#record('COMMIT-BACKUP', this.#regionsBackedUpBy(node)));\n",
        replace: '',
      },
    ],
  },
  {
    id: 'F05',
    name: 'lock-no-check',
    system: 'farm',
    bug: 'A primary grants a lock that another transaction holds.',
    rule: 'LOCK is refused while the lock bit is set (lecture 14, LOCK)',
    expected: 'strict-serializability',
    shownBy: { workload: 'pairs', topology: 'rack', faults: 'none', seeds: 5, requests: 300 },
    patches: [
      {
        file: 'farm/machine.ts',
        find: 'return (object.lock === null || object.lock === tx) && object.version === version;',
        replace: 'return object.version === version;',
      },
    ],
  },
  {
    id: 'F06',
    name: 'abort-installs',
    system: 'farm',
    bug: 'ABORT installs the writes of the transaction.',
    rule: 'writes are not installed before the commit (lecture 14, optimistic concurrency control)',
    expected: 'strict-serializability',
    shownBy: { workload: 'pairs', topology: 'rack', faults: 'none', seeds: 5, requests: 300 },
    patches: [
      {
        file: 'farm/machine.ts',
        find: '    if (progress.isLocked) {\n      this.#store(',
        replace: '    this.#write(progress.primaryWrites);\n    if (progress.isLocked) {\n      this.#store(',
      },
    ],
  },
];
