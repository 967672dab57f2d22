import { expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { goStub } from '../../../../src/languages/go/build/go-submission.ts';
import { findLabTree } from '../../../../src/languages/go/build/go-target.ts';
import { folderWith } from '../../../cli/labs.ts';

const STUB = `package raft

func (rf *Raft) GetState() (int, bool) {
	var term int
	// Fill this in (2A).
	return term, false
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	// Fill this in (2A, 2B).
}
`;

function stubIn(folder: string) {
  return goStub(known(findLabTree(folder), 'handout'), 'raft')?.function;
}

test('a Raft in Go is the stub until one of its first functions has code', () => {
  const withRaft = (code: string) =>
    folderWith({
      'src/go.mod': 'module 6.824\n',
      'src/labrpc/labrpc.go': 'package labrpc\n',
      'src/raft/raft.go': code,
    });
  expect(stubIn(withRaft(STUB))).toEqual({ name: 'RequestVote', line: 9 });
  expect(stubIn(withRaft(STUB.replace('var term int', 'rf.mu.Lock()')))).toBeUndefined();
  expect(stubIn(packagePath('reference', 'go'))).toBeUndefined();
});
