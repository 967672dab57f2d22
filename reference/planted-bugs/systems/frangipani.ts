import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const FRANGIPANI_BUGS: readonly SystemBug[] = [
  {
    id: 'FP01',
    name: 'released-before-written',
    system: 'frangipani',
    bug: 'A workstation gives a lock back before its changes are in Petal.',
    rule: 'write to Petal, then release the lock (lecture 12, coherence protocol)',
    expected: 'linearizability',
    shownBy: { workload: 'write-heavy', topology: 'rack', faults: 'none', seeds: 3, requests: 400 },
    patches: [
      {
        file: 'frangipani/write-back-cache.ts',
        find: 'await this.write([lock], true);',
        replace: 'void this.write([lock], true);',
      },
    ],
  },
  {
    id: 'FP02',
    name: 'not-recovered',
    system: 'frangipani',
    bug: 'The locks of a dead workstation are released, and nobody reads its log.',
    rule: 'its log is recovered before its locks are released (lecture 12, crash recovery)',
    expected: 'file-system',
    shownBy: { workload: 'projects', topology: 'rack', faults: 'stranded-client', seeds: 3, requests: 400 },
    patches: [
      {
        file: 'frangipani/workstation.ts',
        find: 'await recover(this.#petal, session);',
        replace: 'void recover, session;',
      },
    ],
  },
  {
    id: 'FP03',
    name: 'replayed-again',
    system: 'frangipani',
    bug: 'Recovery repeats every logged operation, even if its changes are in Petal already.',
    rule: 'recovery replays an operation only if its version is newer than the block’s (lecture 12)',
    expected: 'file-system',
    shownBy: { workload: 'projects', topology: 'rack', faults: 'stranded-client', seeds: 3, requests: 400 },
    patches: [
      {
        file: 'frangipani/write-ahead-log.ts',
        find: 'if (block === undefined || update.version <= block.version) return [];',
        replace: 'if (block === undefined) return [];',
      },
    ],
  },
  {
    id: 'FP04',
    name: 'fsync-only-logs',
    system: 'frangipani',
    bug: 'An fsync writes the log to Petal, but not the content of the file.',
    rule: 'the log has no content; fsync writes the content (lecture 12)',
    expected: 'linearizability',
    shownBy: { workload: 'write-heavy', topology: 'rack', faults: 'stranded-client', seeds: 3, requests: 400 },
    patches: [
      {
        file: 'frangipani/workstation.ts',
        find: 'mount.cache.write(done.locks, false)',
        replace: 'mount.cache.write([], false)',
      },
    ],
  },
  {
    id: 'FP05',
    name: 'backup-ignored',
    system: 'frangipani',
    bug: 'The primary of a Petal pair confirms a write before the backup has it.',
    rule: 'the primary sends each write to the backup (lecture 12, Petal details)',
    expected: 'linearizability',
    shownBy: {
      workload: 'write-heavy',
      topology: 'rack',
      faults: 'primary-crash',
      seeds: 3,
      requests: 400,
      role: 'petal',
    },
    patches: [
      {
        file: 'petal/server.ts',
        find: "return (await this.#share(blocks.map(([address]) => address))) ? 'written' : null;",
        replace: "return 'written';",
      },
    ],
  },
];
