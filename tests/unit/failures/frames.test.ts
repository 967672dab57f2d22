import { expect, test } from 'vitest';
import { framesIn } from '../../../src/failures/explain/place-of-stack.ts';
import { leadsOfStacks } from '../../../src/failures/slice/frames.ts';
import { findSuspects } from '../../../src/failures/slice/suspects.ts';
import { sourcesOf } from './sources-of.ts';

const SOURCE = `package raft
func (rf *Raft) vote() {
	rf.mu.Lock()
	rf.votes[rf.me] = true
	rf.mu.Unlock()
}
func (rf *Raft) peek() {
	rf.mu.Lock()
	defer rf.other.Unlock()
	return
}`;

test.each([
  ['crash', 'panic', 4, 'fails here'],
  ['crash', 'fatal error', 5, 'unlocks a mutex that is not locked'],
  ['deadlock', 'goroutine 7 [sync.Mutex.Lock]:', 3, 'blocks here'],
  ['deadlock', 'goroutine 7 took the lock', 3, 'took the lock'],
  ['deadlock', 'goroutine 7 returned without Unlock', 10, undefined],
  ['crash', 'goroutine 7 was paused', 4, undefined],
  ['wrong result', 'goroutine 7 was paused', 3, 'was paused'],
  ['wrong result', 'goroutine 7 released the lock', 5, 'released the lock'],
])('after a %s, the stack “%s” at line %i has the note: %s', (failure, title, line, note) => {
  const sources = sourcesOf(SOURCE, [[1, [3, 4, 5, 8, 9, 10]]]);
  const stacks = framesIn(`${title}\n    at vote (module/raft.go:${line})`).slice(1);
  const leads = leadsOfStacks(sources.trace, stacks, 1, failure === 'crash');
  expect(findSuspects(sources, leads, { most: 1 }).map((each) => each.note)).toEqual([note]);
});
