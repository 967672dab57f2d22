import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith } from '../../cli/labs.ts';

/** A change to the reference: the text `from`, which is in `file` once, becomes `to`. */
export interface Bug {
  file: string;
  from: string;
  to: string;
}

export const votesTwice: Bug = {
  file: 'raft/request-vote.ts',
  from: 'return server.votedFor === null || server.votedFor === candidateId;',
  to: 'return candidateId >= 0;',
};

export const commitsOldTerms: Bug = {
  file: 'raft/leader.ts',
  from: 'return server.log.termAt(index) === server.currentTerm;',
  to: 'return index > 0;',
};

/** The same mistake in a function that asks no predicate, so that its heading has a line. */
export const commitsOldTermsInline: Bug = {
  file: 'raft/leader.ts',
  from: '!isOnMajority(server, n)) n -= 1;\n  if (n === server.commitIndex || !mayCommitByCounting(server, n))',
  to: '2 * server.others.filter((peer) => server.matchIndex[peer] >= n).length < server.others.length) n -= 1;\n  if (n === server.commitIndex)',
};

export const readsLocally: Bug = {
  file: 'kvraft/server.ts',
  from: 'Get: (read: Read) => execute(read),',
  to: "Get: (read: Read) => replica.isLeader() ? machine.apply(read) : { err: 'ErrWrongLeader' },",
};

export const forgetsSessions: Bug = {
  file: 'kvraft/kv-store.ts',
  from: 'sessions: this.sessions.encode() }',
  to: 'sessions: {} }',
};

/** Needs a slow clock to do harm. */
export const timerOnNewTerm: Bug = {
  file: 'raft/roles.ts',
  from: '  server.votedFor = null;\n',
  to: '  server.votedFor = null;\n  server.electionTimer.restart();\n',
};

export const followerDoesNotPersist: Bug = {
  file: 'raft/append-entries.ts',
  from: 'if (reconcile(log, args.prevLogIndex, args.entries)) server.persist();',
  to: 'reconcile(log, args.prevLogIndex, args.entries);',
};

/** Needs a copy of a request that the clerk's next request has overtaken. */
export const remembersOnlyLastRequest: Bug = {
  file: 'rsm/session-table.ts',
  from: 'write.seq <= (this.latest',
  to: 'write.seq === (this.latest',
};

/** A copy of the reference labs with bugs in it. */
export function buggyReference(...bugs: Bug[]): string {
  const folder = folderWith({});
  cpSync(packagePath('reference', 'labs'), folder, { recursive: true });
  for (const { file, from, to } of bugs) {
    const source = readFileSync(join(folder, file), 'utf8');
    expect(source.split(from), `${file} has ${JSON.stringify(from)} once`).toHaveLength(2);
    writeFileSync(
      join(folder, file),
      source.replace(from, () => to),
    );
  }
  return folder;
}

/** The same with a planted bug, such as `K03`. */
export function withPlantedBug(id: string): string {
  return buggyReference(...labBug(id).patches.map(({ file, find, replace }) => ({ file, from: find, to: replace })));
}

export const inFile =
  (file: string) =>
  (from: string, to: string): Bug => ({ file, from, to });
