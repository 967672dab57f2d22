import { expect, test } from 'vitest';
import { describeRace } from '../../../src/harness/nodes/go/races/describe-race.ts';

test('an access is not placed in a function that is inlined next to it', () => {
  const frames = ['    at raft.(*Raft).termAt (raft/raft.go:30)', '    at raft.(*Raft).send (raft/raft.go:202)'];
  const framesOf = (line: number) => {
    const access = { isWrite: false, goroutine: 0, lockedAt: 0, step: 0, place: ~0, callers: [] };
    const sites = [{ pc: 0, place: `raft/raft.go:${line}` }];
    const map = { sites, codes: [], ways: [], names: { held: {}, locked: {}, written: {} } };
    const context = { map, origins: [], framesAt: () => frames };
    return describeRace({ path: 'rf.log', earlier: access, later: access }, context).later.frames;
  };
  expect(framesOf(200)).toEqual(['    at raft.(*Raft).send (raft/raft.go:200)']);
  expect(framesOf(31)).toEqual(['    at raft.(*Raft).termAt (raft/raft.go:31)', frames[1]]);
});
