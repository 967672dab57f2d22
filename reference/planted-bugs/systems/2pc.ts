import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const TWO_PHASE_COMMIT_BUGS: readonly SystemBug[] = [
  {
    id: 'TP01',
    name: 'unlocked-after-get',
    system: '2pc',
    bug: 'A record is unlocked as soon as it has been read.',
    rule: 'a transaction must hold its locks until after commit or abort (lecture 11)',
    expected: 'strict-serializability',
    shownBy: { workload: 'pairs', topology: 'datacenter', faults: 'none', seeds: 2, requests: 200 },
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: '    branch.seq = Math.max(branch.seq, seq);\n',
        replace:
          '    branch.seq = Math.max(branch.seq, seq);\n    if (value === undefined) this.#locks.release(tid);\n',
      },
    ],
  },
  {
    id: 'TP02',
    name: 'unlocked-after-yes',
    system: '2pc',
    bug: 'A participant releases its locks when it votes YES.',
    rule: 'A/B release the transaction’s locks if they get a COMMIT message from TC (lecture 11)',
    expected: 'strict-serializability',
    shownBy: { workload: 'pairs', topology: 'datacenter', faults: 'none', seeds: 2, requests: 200 },
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: '    branch.heardAtMs = performance.now();\n    return true;\n',
        replace: '    branch.heardAtMs = performance.now();\n    this.#locks.release(tid);\n    return true;\n',
      },
    ],
  },
  {
    id: 'TP03',
    name: 'written-at-once',
    system: '2pc',
    bug: 'A put changes the real record.',
    rule: 'modifications are tentative, on a copy, only installed if commit (lecture 11)',
    expected: 'strict-serializability',
    shownBy: { workload: 'pairs', topology: 'datacenter', faults: 'none', seeds: 2, requests: 200 },
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: 'if (value !== undefined && seq > branch.seq) branch.writes.set(key, value);',
        replace: 'if (value !== undefined && seq > branch.seq) this.#state.records.set(key, value);',
      },
    ],
  },
  {
    id: 'TP04',
    name: 'one-yes-suffices',
    system: '2pc',
    bug: 'The coordinator commits when one participant has voted YES.',
    rule: 'if either A or B says NO, TC sends ABORT messages (lecture 11)',
    expected: 'strict-serializability',
    shownBy: {
      workload: 'pairs',
      topology: 'datacenter',
      faults: 'primary-crash',
      role: 'participant',
      seeds: 4,
      requests: 600,
    },
    patches: [
      {
        file: 'two-phase-commit/coordinator.ts',
        find: 'votes.every((isYes) => isYes === true)',
        replace: 'votes.some((isYes) => isYes === true)',
      },
    ],
  },
  {
    id: 'TP05',
    name: 'yes-not-on-disk',
    system: '2pc',
    bug: 'A participant votes YES before the transaction is on its disk.',
    rule: 'B must remember on disk before saying YES, including modified data (lecture 11)',
    expected: 'strict-serializability',
    shownBy: { workload: 'pairs', topology: 'datacenter', faults: 'power-cut', seeds: 4, requests: 600 },
    patches: [
      {
        file: 'two-phase-commit/participant.ts',
        find: "this.#log.append({ type: 'prepare'",
        replace: "this.#state.apply({ type: 'prepare'",
      },
    ],
  },
  {
    id: 'TP06',
    name: 'committed-twice',
    system: '2pc',
    bug: 'A participant installs a transaction again when a second COMMIT arrives.',
    rule: 'participants must filter out duplicate COMMITs, using TID (lecture 11)',
    expected: 'strict-serializability',
    shownBy: { workload: 'pairs', topology: 'datacenter', faults: 'late-copies', seeds: 4, requests: 600 },
    patches: [
      {
        file: 'two-phase-commit/participant-state.ts',
        find: '    this.prepared.delete(tid);\n',
        replace: "    if (type === 'abort') this.prepared.delete(tid);\n",
      },
    ],
  },
];
