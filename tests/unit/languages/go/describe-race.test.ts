import { expect, test } from 'vitest';
import { sourceNames } from '../../../../src/languages/go/release/instrument/instrument.ts';
import { describeRace } from '../../../../src/languages/go/wasm/races/describe-race.ts';

const SOURCE = `func (rf *Raft) termAt(index int) int {
	entry := rf.log[index]
	return entry.Term
}
func (rf *Raft) last() int { return len(rf.log) }
func (rf *Raft) send() {
	rf.sent++
	defer func() {
		rf.mu.Unlock()
	}()
	rf.termAt(rf.last())
}`;
const FRAMES = ['    at raft.(*Raft).termAt (raft.go:2)', '    at raft.(*Raft).send (raft.go:11)'];

test.each([
  ['in the inlined function', 3, ['    at raft.(*Raft).termAt (raft.go:3)', FRAMES[1]]],
  ['in its caller, above a closure', 7, ['    at raft.(*Raft).send (raft.go:7)']],
  ['in a third function', 5, ['    at an inlined function (raft.go:5)']],
])('an access next to inlined code keeps its own function: %s', (_, line, frames) => {
  const access = { isWrite: false, goroutine: 0, lockedAt: 0, step: 0, place: ~0, callers: [] };
  const sites = [{ pc: 0, place: `raft.go:${line}` }];
  const map = { sites, codes: [], ways: [], names: sourceNames(new Map([['raft.go', SOURCE]])) };
  const context = { map, origins: [], framesAt: () => FRAMES };
  expect(describeRace({ path: 'rf.log', earlier: access, later: access }, context).later.frames).toEqual(frames);
});
