import { describe, expect, test } from 'vitest';
import { CodeOfRun } from '../../../src/failures/own-code/code-of-run.ts';
import { dynamicSlice } from '../../../src/failures/own-code/dynamic-slice.ts';
import { executionsOf } from '../../../src/failures/own-code/focus.ts';
import { GoStatements } from '../../../src/failures/own-code/go-statements.ts';
import { StatementTable } from '../../../src/failures/own-code/statement-table.ts';
import { assignmentsIn, namesReadIn, Syntax } from '../../../src/failures/own-code/syntax.ts';
import { entryOf, LineLog, MARK } from '../../../src/harness/nodes/variables/line-log.ts';

const SOURCE = `package raft
const patience = 300 * time.Millisecond
func (rf *Raft) elect() {
	votes := 0
	unrelated := 7
	args := &Args{
		Term: rf.term,
		Me: unrelated,
	}
	go rf.ask(args, &votes)
}
func (rf *Raft) ask(args *Args, votes *int) {
	ok, weight := rf.call(args)
	if !ok {
		return
	}
	*votes += weight
	rf.tally = *votes
	rf.asked = args.Term
}
func (rf *Raft) call(args *Args) (bool, int) {
	arrived := send(args)
	share := 1
	return arrived, share
}`;

/** The lines that a statement of the last step depends on. Each step is a list of the lines that ran. */
function sliceOf(effect, only, ...lines) {
  const table = new StatementTable();
  table.sources.set('raft.go', SOURCE);
  const go = new GoStatements(table);
  const statementOf = SOURCE.split('\n').map((_, site) => go.add(site, { file: 'raft.go', line: site + 1 }, false));
  const paths = lines.map((own) => go.pathOf(own.map((line) => entryOf(line - 1))));
  const steps = lines.map((_, ran) => ({ event: ran + 1, atMs: ran, node: 0, told: 'timer', ran }));
  const { functions, statements } = table;
  const own = { sources: { 'raft.go': SOURCE }, functions, statements, statementOf, paths };
  const code = new CodeOfRun(own, { nodes: [{}], steps, messages: [], texts: [] });
  const slice = dynamicSlice(code, executionsOf(code, steps.slice(-1), { effect }), only);
  return [...new Set(slice.map(({ use }) => use.line))].sort((a, b) => a - b);
}

describe('a dynamic slice', () => {
  const steps = [
    [4, 5, 6, 10],
    [13, 22],
    [23, 24, 13, 14, 17, 18, 19],
  ];

  test('follows a pointer to the goroutine that started this one, and one result of a call that has waited', () => {
    expect(sliceOf(/rf\.tally/, 'value', ...steps)).toEqual(expect.arrayContaining([4, 10, 13, 17, 18, 23, 24]));
    expect(sliceOf(/rf\.tally/, 'value', ...steps)).not.toContain(22);
  });

  test('follows one field of a literal, and not the others', () => {
    expect(sliceOf(/rf\.asked/, 'value', ...steps)).toEqual([7, 10, 19]);
  });

  test('has the condition that could have returned earlier, with the result that it reads', () => {
    expect(sliceOf(/rf\.asked/, undefined, ...steps)).toEqual(expect.arrayContaining([14, 22]));
  });
});

test.each([
  ['rf.log[i].Term, n = a, b.c', 'rf.log.Term n!', 'a b.c i'],
  ['if last := rf.log.lastOf(reply.XTerm); last > 0 {', 'last!', 'rf.log reply.XTerm last'],
  ['*votes++', 'votes', 'votes'],
  ['d.Decode(&rf.votedFor)', 'rf.votedFor', 'd rf.votedFor'],
  ['const { term, isLeader } = getState(server);', 'term! isLeader!', 'server'],
  ['while (n > server.commitIndex) n -= 1;', 'n', 'n server.commitIndex'],
  ['request.reply <- result', '.<-', 'request.reply result'],
])('the assignments and reads of `%s`', (statement, assigned, read) => {
  const show = ({ base, fields, isWhole }) => [base, ...fields].join('.') + (isWhole ? '!' : '');
  expect(assignmentsIn(statement).map(show).join(' ')).toBe(assigned);
  expect(namesReadIn(statement).map(show).join(' ')).toBe(read);
});

test('a named timeout is a constant', () => {
  expect([...new Syntax(SOURCE).constants]).toEqual([['patience', { line: 2, value: '300 * time.Millisecond' }]]);
});

test('a long step keeps a statement that runs once between two long loops, with its neighbours', () => {
  const log = new LineLog(5);
  const loop = (site) =>
    Array(2_000)
      .fill([site, site + 1])
      .flat();
  for (let step = 0; step < 2; step++) {
    for (const site of [...loop(0), 2, ...loop(3)]) log.add(entryOf(site));
    const entries = log.takeEntries();
    expect(entries).toContain(` ${MARK.gap} ${[1, 2, 3, 4].map((site) => entryOf(site)).join(' ')} `);
    expect(entries.split(' ').length).toBeLessThan(530);
  }
});
