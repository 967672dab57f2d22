import type { SystemBug } from '../../../src/lectures/compare/system-bug.ts';

export const ZOOKEEPER_BUGS: readonly SystemBug[] = [
  {
    id: 'Z01',
    name: 'version-ignored',
    system: 'zookeeper',
    bug: 'A write for a certain version takes effect even if the znode has another version.',
    rule: 'setData(path, data, version) writes only if the znode has that version (lecture 9, mini-transactions)',
    expected: 'fifo-client-order',
    shownBy: { workload: 'counters', topology: 'datacenter', faults: 'none', seeds: 1, requests: 300 },
    patches: [
      {
        file: 'zookeeper/prepare.ts',
        find: "if (version !== ANY_VERSION && version !== znode.version) return refusal('BadVersion');",
        replace: "if (version < ANY_VERSION) return refusal('BadVersion');",
      },
    ],
  },
  {
    id: 'Z02',
    name: 'written-twice',
    system: 'zookeeper',
    bug: 'If a write arrives twice, the leader logs it twice.',
    rule: 'the leader carries out a client’s writes once, in the order of their numbers (lecture 9, async operations)',
    expected: 'fifo-client-order',
    shownBy: {
      workload: 'photos',
      topology: 'datacenter',
      faults: 'late-copies',
      seeds: 3,
      requests: 1000,
      ratePerS: 300,
    },
    patches: [
      { file: 'zookeeper/prepare.ts', find: 'known.lastWrite !== after', replace: 'known.lastWrite < after' },
      {
        file: 'zookeeper/replicated-state.ts',
        find: 'session.lastWrite = number;',
        replace: 'session.lastWrite = Math.max(session.lastWrite, number);',
      },
    ],
  },
  {
    id: 'Z03',
    name: 'server-behind',
    system: 'zookeeper',
    bug: 'A server accepts clients even if they have seen newer data than the server has.',
    rule: 'a client moves only to a server that has applied what the client has seen (paper, section 4.4)',
    expected: 'fifo-client-order',
    shownBy: {
      workload: 'read-heavy',
      topology: 'three-regions',
      faults: 'power-cut',
      seeds: 3,
      clients: 40,
      requests: 4000,
    },
    patches: [
      {
        file: 'zookeeper/server.ts',
        find: 'while (!isReached() || this.#leaderPosition() === undefined) {',
        replace: 'while (!isReached()) {',
      },
      {
        file: 'zookeeper/server.ts',
        find: 'this.#state.zxid >= Math.max(zxid, this.#wholeFrom)',
        replace: 'this.#state.zxid >= Math.min(zxid, this.#wholeFrom, 0)',
      },
    ],
  },
  {
    id: 'Z04',
    name: 'old-state-prepared',
    system: 'zookeeper',
    bug: 'The leader computes transactions from the applied state, and ignores the other entries of its log.',
    rule: 'the leader makes a transaction from the state that there will be when the log is applied (paper, section 4.1)',
    expected: 'fifo-client-order',
    shownBy: { workload: 'counters', topology: 'datacenter', faults: 'none', seeds: 1, requests: 300 },
    patches: [
      { file: 'zookeeper/leader.ts', find: 'ReplicatedState.from(applied.encode())', replace: 'applied' },
      { file: 'zookeeper/leader.ts', find: 'this.#future.apply(transaction);', replace: '' },
    ],
  },
  {
    id: 'Z05',
    name: 'value-before-event',
    system: 'zookeeper',
    bug: 'A client accepts a new value although the event of an earlier change has not arrived.',
    rule: 'a client sees the event of a watch before values from after the change (lecture 9)',
    expected: 'watches-first',
    shownBy: { workload: 'configuration', topology: 'datacenter', faults: 'message-loss', seeds: 3, requests: 1000 },
    patches: [
      {
        file: 'zookeeper/connection.ts',
        find: 'events: this.#events }',
        replace: 'events: 0 * this.#events }',
      },
    ],
  },
];
