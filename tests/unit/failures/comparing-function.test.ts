import { expect, test } from 'vitest';
import { comparingFunction } from '../../../src/failures/excerpts/wrong-step.ts';
import { sourcesOf } from './sources-of.ts';

const voterWith = (check: string) => `package raft
func (rf *Raft) RequestVote(args *Args, reply *Reply) {
	reply.Granted = args.Term == rf.term && rf.isUpToDate(args.LastIndex, args.LastTerm)
}
func (rf *Raft) isUpToDate(lastIndex, lastTerm int) bool {
	if len(rf.log) == 1 {
		return true
	}
	return ${check}
}`;
const RULE = { concerned: 'LastTerm', alongside: ['LastIndex'], field: 'Granted' };

test.each([
  ['has run', 'lastTerm >= rf.lastTerm()', [3, 6, 9], 'isUpToDate'],
  ['was skipped', 'lastTerm >= rf.lastTerm()', [3, 6, 7], 'isUpToDate'],
  ['lacks the term, and compares only the index', 'lastIndex >= len(rf.log)', [3, 6, 9], 'isUpToDate'],
  ['compares nothing', 'true', [3, 6, 9], undefined],
  ['is in a function that was not called', 'lastTerm >= rf.lastTerm()', [3], undefined],
])('the function of a check that %s', (_, check, lines, name) => {
  const { trace } = sourcesOf(voterWith(check), [[1, lines]]);
  const ran = trace.executionsIn(trace.run.step(1)).map(({ stmt }) => stmt);
  expect(comparingFunction(ran, RULE)?.name).toBe(name);
});
