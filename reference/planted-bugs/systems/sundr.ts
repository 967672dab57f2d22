import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const SUNDR_BUGS: readonly SystemBug[] = [
  {
    id: 'J01',
    name: 'fetch-unsigned',
    system: 'sundr',
    bug: 'A client signs nothing for an operation that only reads.',
    rule: 'both reads and writes increment the user’s number in a new version structure (lecture 18)',
    expected: 'fork-consistency',
    shownBy: { workload: 'read-heavy', topology: 'three-regions', faults: 'none', seeds: 1, requests: 30 },
    patches: [
      {
        file: 'sundr/client.ts',
        find: 'end(signed, signed.length === 0 ? [] : blocks)',
        replace: 'end(blocks.length === 0 ? [] : signed, blocks)',
      },
    ],
  },
  {
    id: 'J02',
    name: 'own-last-forgotten',
    system: 'sundr',
    bug: 'A client does not check that its own last version structure is still there.',
    rule: 'check that the client’s own version structure is up to date (lecture 18)',
    expected: 'fork-consistency',
    shownBy: { workload: 'read-heavy', topology: 'three-regions', faults: 'stale-server', seeds: 3, requests: 60 },
    patches: [{ file: 'sundr/validate.ts', find: 'if (!isShown) throw', replace: 'if (isShown === null) throw' }],
  },
  {
    id: 'J03',
    name: 'vectors-unordered',
    system: 'sundr',
    bug: 'Clients do not check that version vectors can be ordered.',
    rule: 'version vectors of different users can be totally ordered (lecture 18)',
    expected: 'fork-consistency',
    shownBy: { workload: 'read-heavy', topology: 'three-regions', faults: 'forking-server', seeds: 1, requests: 60 },
    patches: [
      { file: 'sundr/validate.ts', find: 'if (isAtMost(vector, after)) continue;', replace: 'if (after) continue;' },
    ],
  },
  {
    id: 'J04',
    name: 'old-handle',
    system: 'sundr',
    bug: 'If a group has several i-handles, a client uses the oldest.',
    rule: 'the newest version structure has the i-handle of the files as they are (lecture 18; paper, §3.2)',
    expected: 'fork-consistency',
    shownBy: { workload: 'write-heavy', topology: 'three-regions', faults: 'none', seeds: 1, requests: 60 },
    patches: [
      {
        file: 'sundr/validate.ts',
        find: 'of ordered) {\n    for (const [principal',
        replace: 'of ordered.toReversed()) {\n    for (const [principal',
      },
    ],
  },
];
