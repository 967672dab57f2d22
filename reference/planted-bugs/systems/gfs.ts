import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const GFS_BUGS: readonly SystemBug[] = [
  {
    id: 'W01',
    name: 'secondary-ignored',
    system: 'gfs',
    bug: 'The primary tells the client that a record is appended although a secondary has not written it.',
    rule: 'an append has succeeded when all replicas have written the record (lecture 3, record append)',
    expected: 'record-append',
    shownBy: {
      workload: 'records',
      topology: 'datacenter',
      faults: 'leader-cut',
      role: 'chunkserver',
      seeds: 5,
      requests: 720,
      ratePerS: 200,
    },
    patches: [
      {
        file: 'gfs/chunkserver.ts',
        find: 'written.every((isWritten) => isWritten === true)',
        replace: 'written.length >= 0',
      },
    ],
  },
  {
    id: 'W02',
    name: 'stale-replica',
    system: 'gfs',
    bug: 'The coordinator accepts every replica as up to date, whatever its version.',
    rule: 'only replicas with the latest version count (lecture 3)',
    expected: 'record-append',
    shownBy: {
      workload: 'records',
      topology: 'datacenter',
      faults: 'leader-cut',
      role: 'chunkserver',
      seeds: 3,
      requests: 400,
    },
    patches: [
      {
        file: 'gfs/coordinator.ts',
        find: 'chunks.get(handle) ?? -1) >= granted',
        replace: 'chunks.get(handle) ?? -1) >= Math.min(0, granted)',
      },
      { file: 'gfs/coordinator.ts', find: 'version < versions.granted && ', replace: 'version < 0 && ' },
    ],
  },
  {
    id: 'W03',
    name: 'copied-while-appended',
    system: 'gfs',
    bug: 'A chunk is copied to a new server while clients append to it.',
    rule: 'a new replica is made when there is no primary, so that it misses no append (lecture 3)',
    expected: 'record-append',
    shownBy: {
      workload: 'records',
      topology: 'datacenter',
      faults: 'primary-crash',
      role: 'chunkserver',
      seeds: 5,
      requests: 400,
    },
    patches: [{ file: 'gfs/coordinator.ts', find: 'this.#living(handle) === undefined && ', replace: '' }],
  },
  {
    id: 'W04',
    name: 'log-not-written',
    system: 'gfs',
    bug: 'The coordinator keeps its log in memory only.',
    rule: 'names and chunks of files are on the disk before anybody hears of them (lecture 3)',
    expected: 'record-append',
    shownBy: {
      workload: 'records',
      topology: 'datacenter',
      faults: 'primary-crash',
      role: 'coordinator',
      seeds: 3,
      requests: 200,
    },
    patches: [
      { file: 'gfs/operation-log.ts', find: 'this.#persister.saveState(JSON.stringify(this.#records));', replace: '' },
    ],
  },
];
