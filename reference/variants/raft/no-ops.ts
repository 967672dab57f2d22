import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const noOps: Variant = {
  id: 'no-ops',
  habits: [
    'A new leader appends an entry without a command (§8). Clients’ commands are numbered without these entries.',
  ],
  lab: 'raft',
  patches: [
    {
      file: 'raft/roles.ts',
      find: '  server.pacing = server.peers.map(() => new Pacing());',
      replace: `  server.pacing = server.peers.map(() => new Pacing());
  server.log.append({ term: server.currentTerm, command: null });
  server.persist();`,
    },
    {
      file: 'raft/log.ts',
      find: '  entries: Entry[];\n\n  constructor(',
      replace: `  entries: Entry[];
  /** Number of entries without a command that the snapshot covers. */
  noOps = 0;

  /** Number of the last command up to an index. */
  numberAt(index: number): number {
    const known = this.entries.slice(0, index - this.lastIncludedIndex);
    return index - this.noOps - known.filter(({ command }) => command === null).length;
  }

  /** Index of a command that the snapshot does not cover. */
  indexOf(number: number): number {
    let index = this.lastIncludedIndex + 1;
    while (index < this.lastIndex && this.numberAt(index) < number) index += 1;
    return index;
  }

  constructor(`,
    },
    {
      file: 'raft/log.ts',
      find: '    this.entries = this.entries.slice(index - this.lastIncludedIndex);',
      replace:
        '    this.noOps = index - this.numberAt(index);\n    this.entries = this.entries.slice(index - this.lastIncludedIndex);',
    },
    {
      file: 'raft/saved-state.ts',
      find: '  lastIncludedTerm: number;\n',
      replace: '  lastIncludedTerm: number;\n  noOps: number;\n',
    },
    {
      file: 'raft/server.ts',
      find: 'const { lastIncludedIndex, lastIncludedTerm, entries } = this.log;',
      replace: 'const { lastIncludedIndex, lastIncludedTerm, noOps, entries } = this.log;',
    },
    {
      file: 'raft/server.ts',
      find: 'lastIncludedIndex, lastIncludedTerm, log: entries });',
      replace: 'lastIncludedIndex, lastIncludedTerm, noOps, log: entries });',
    },
    {
      file: 'raft/server.ts',
      find: '    this.commitIndex = saved.lastIncludedIndex;',
      replace: '    this.log.noOps = saved.noOps;\n    this.commitIndex = saved.lastIncludedIndex;',
    },
    {
      file: 'raft/install-snapshot.ts',
      find: '  lastIncludedTerm: number;\n',
      replace: '  lastIncludedTerm: number;\n  noOps: number;\n',
    },
    {
      file: 'raft/install-snapshot.ts',
      find: '  server.persistWithSnapshot(data);',
      replace: '  server.log.noOps = args.noOps;\n  server.persistWithSnapshot(data);',
    },
    {
      file: 'raft/install-snapshot.ts',
      find: '    snapshotIndex: lastIncludedIndex,',
      replace: '    snapshotIndex: lastIncludedIndex - args.noOps,',
    },
    {
      file: 'raft/leader.ts',
      find: '    data: server.persister.readSnapshot(),',
      replace: '    noOps: server.log.noOps,\n    data: server.persister.readSnapshot(),',
    },
    {
      file: 'raft/apply.ts',
      find: 'server.lastApplied = msg.snapshotIndex;',
      replace: 'server.lastApplied = msg.snapshotIndex + server.log.noOps;',
    },
    {
      file: 'raft/apply.ts',
      find: '  return { commandValid: true, command, commandIndex: server.lastApplied };',
      replace: `  if (command === null) return takeNext(server);
  return { commandValid: true, command, commandIndex: server.log.numberAt(server.lastApplied) };`,
    },
    {
      file: 'raft.ts',
      find: '  return { index: server.log.lastIndex, term, isLeader };',
      replace: '  return { index: server.log.numberAt(server.log.lastIndex), term, isLeader };',
    },
    {
      file: 'raft.ts',
      find: 'function snapshot(server: Server, index: number, data: string): void {\n  const { log } = server;',
      replace: `function snapshot(server: Server, number: number, data: string): void {
  const { log } = server;
  if (number <= log.numberAt(log.lastIncludedIndex)) return;
  const index = log.indexOf(number);`,
    },
  ],
};
