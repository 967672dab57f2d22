import { describe, expect, test } from 'vitest';
import { guardsOf } from '../../../src/failures/slice/control-dependences.ts';
import { examine } from '../../../src/failures/slice/question.ts';
import { findSuspects } from '../../../src/failures/slice/suspects.ts';
import { Program } from '../../../src/failures/source/program.ts';
import { accessOf, inputsOf } from '../../../src/failures/source/syntax.ts';
import { entryOf, LineLog, MARK } from '../../../src/harness/nodes/variables/line-log.ts';
import { sourcesOf } from './sources-of.ts';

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

/** The execution of a line in the last of some steps. Each step is a goroutine and the lines that it ran. */
function executionOf(line, turns, source = SOURCE) {
  const sources = sourcesOf(source, turns);
  return {
    sources,
    execution: sources.trace
      .executionsIn(sources.trace.run.step(turns.length))
      .findLast(({ stmt }) => stmt.line === line),
  };
}

describe('a dynamic slice', () => {
  const turns = [
    [1, [4, 5, 6, 10]],
    [2, [13, 22]],
    [2, [23, 24, 13, 14, 17, 18, 19]],
  ];
  const linesBehind = (line, leadsOf) => {
    const { sources, execution } = executionOf(line, turns);
    return findSuspects(sources, leadsOf(execution), { most: 30 }).map((each) => each.line);
  };

  test('follows a pointer to the goroutine that started this one, and one result of a call that has waited', () => {
    const lines = linesBehind(18, (execution) => examine(1, execution));
    expect(lines.slice(0, lines.indexOf(5))).toEqual(expect.arrayContaining([4, 10, 13, 17, 18, 23, 24]));
  });

  test('follows one field of a literal, and not the others', () => {
    const lines = linesBehind(19, (execution) => examine(1, execution));
    expect(lines.toSorted((a, b) => a - b)).toEqual([6, 7, 10, 19]);
  });

  test('has the condition that could have returned earlier, with the result that it reads', () => {
    const lines = linesBehind(19, (execution) => [[1, { kind: 'reach', execution }]]);
    expect(lines).toEqual(expect.arrayContaining([14, 22]));
    expect(lines).not.toContain(23);
  });
});

describe('the lines behind a statement', () => {
  const source = `package raft
func f(next int, log []int) {
	for true {
		prev := next - 1
		send(log[prev])
	}
}`;
  const linesBehind = (ran, leadsOf) => {
    const { sources, execution } = executionOf(5, [[1, ran]], source);
    return findSuspects(sources, leadsOf(execution), { most: 30 }).map(({ line }) => line);
  };

  test('include a declaration whose code the compiler has moved behind a panic', () => {
    expect(linesBehind([3, 5], (execution) => examine(1, execution))).toContain(4);
  });

  test('do not include an endless loop', () => {
    expect(linesBehind([3, 4, 5], (execution) => [[1, { kind: 'reach', execution }]])).toEqual([]);
  });
});

const programOf = (file, body) =>
  new Program(
    new Map([[file, file.endsWith('.go') ? `package p\nfunc f() {\n${body}\n}` : `\nfunction f() {\n${body}\n}`]]),
  );

test.each([
  ['a.go', 'rf.log[i].Term, n = a, b.c', 'rf.log[].Term n', 'a b.c'],
  ['a.go', 'if last := rf.log.lastOf(reply.XTerm); last > 0 {}', 'last', 'rf.log.lastOf(reply.XTerm) last > 0'],
  ['a.go', '*votes++', 'votes', '*votes++'],
  ['a.go', 'd.Decode(&rf.votedFor)', 'rf.votedFor', 'd.Decode(&rf.votedFor)'],
  ['a.go', 'request.reply <- result', 'request.reply <- result', 'result'],
  ['a.ts', 'const { term, isLeader } = getState(server);', 'term isLeader', 'getState(server)'],
  ['a.ts', 'this.entries.push(entry);', 'this.entries', 'this.entries.push(entry)'],
])('the writes and inputs in %s of `%s`', (file, body, written, read) => {
  const program = programOf(file, body);
  const stmt = program.stmts.find(({ line }) => line === 3);
  const targets = program.writesOf(stmt).map(({ target }) => accessOf(target));
  expect(targets.map(({ base, path }) => base.text + path.join('')).join(' ')).toBe(written);
  expect(
    inputsOf(stmt)
      .map(({ text }) => text)
      .join(' '),
  ).toBe(read);
});

test.each([
  ['a.go', 'if a { return }\nfor b() { if c { continue } }\nif d {\n} else {\ntarget()\n}'],
  ['a.ts', 'if (a) return;\nwhile (b()) if (c) continue;\nif (d) {\n} else {\ntarget();\n}'],
])(
  'the guards in %s are the conditions around a statement, and those that can keep it from being reached',
  (file, body) => {
    const program = programOf(file, body);
    const guards = guardsOf(
      program,
      program.stmts.find(({ line }) => line === 7),
    );
    expect(guards.map(({ stmt, way }) => `${stmt.condition.text} ${way}`)).toEqual(['a false', 'b() false', 'd false']);
  },
);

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
