import { expect, test } from 'vitest';
import { ProbePlan, parsePrint } from '../../../src/failures/prints/probe-plan.ts';
import { parse, withTree } from '../../../src/failures/source/parse.ts';

test('parsing gives up on a file that is full of unclosed comments', () => {
  const text = `package raft\nfunc First() {}\n${'/* '.repeat(2_000)}\nfunc Last() {}\n`;
  expect(withTree('_notes.go', text, (root) => root.endIndex)).toBeLessThan(text.length);
  expect(parse('_notes.go', text).funcs.map(({ name }) => name)).toContain('First');
});

test('a long file is parsed whole', () => {
  const text = `package raft\n${'/* é */ func Get() string { return "🙂" }\n'.repeat(2_000)}`;
  expect(withTree('raft.go', text, (root) => [root.hasError, root.text])).toEqual([false, text]);
});

const around = (code: string) =>
  `package raft\nfunc First() {}\n${code}\nfunc (rf *Raft) Last() {\n\trf.term = "é🙂"; rf.vote++\n}\n`;
const inMethod = (statement: string) => `func (rf *Raft) m() {\n\t${statement}\n}`;
const namesIn = (text: string) => parse('raft.go', text).funcs.flatMap(({ name }) => name || []);

/** Expects that a statement is read, at its exact place, and takes a print. */
function expectRead(text: string, statement: string): void {
  const at = text.indexOf(statement);
  const lines = text.slice(0, at).split('\n');
  const place = { at, end: at + statement.length, line: lines.length, column: (lines.at(-1) ?? '').length + 1 };
  const stmts = parse('raft.go', text).funcs.flatMap((func) => func.stmts);
  expect(stmts.find((stmt) => stmt.text === statement)).toMatchObject(place);
  const plan = new ProbePlan([parsePrint(`raft.go:${place.line} rf`)], new Map([['raft.go', text]]));
  plan.requirePlaced();
  expect(plan.files.map(({ source }) => source)).toEqual([text]);
}

test.each([
  'func (rf *Raft) m[T any](f func() T) T',
  'func (rf Raft) m[K comparable, V any](f map[K]V) (v V)',
  'func (rf *List[E]) m[S ~[]E, T interface{ ~int | ~string }](f S) List[T]',
  'func (*Raft) m /* [ */ [É any /* 🙂] */](f É)',
  'func (rf *Raft) m[\n\tK any, // ]\n\tV any,\n](f K)',
])('a generic method is read: %j', (header) => {
  const text = around(`${header} { rf.mu.Lock() }`);
  expect(namesIn(text)).toEqual(['First', 'm', 'Last']);
  expect(parse('raft.go', text).funcs[2]?.params).toEqual(['f']);
  expectRead(text, 'rf.mu.Lock()');
  expectRead(text, 'rf.vote++');
});

test.each([
  'x := new(rf.term + 1)',
  'x := new(f(new("new(")))',
  'x, y, z := new([]int{1}), new([]int), new(chan int)',
  'x := Args{Term: new(int64(3)), Done: new(<-done)}',
  'x, y := new(1), func(a int) List[int] { return nil }',
  'x := make([]int, *new(n + 1))',
  'make := f; x := make(n - 1)',
  'x := rf.log.fold[int, []string]',
  'x, y := new(pair.Of[int, string]{}), rf.log.fold[int, string](a)',
  'type Set[T comparable] = map[T]bool; x := new(1)',
])('newer Go is read: %s', (statement) => {
  const text = around(inMethod(statement));
  expect(namesIn(text)).toEqual(expect.arrayContaining(['First', 'm', 'Last']));
  expect(withTree('raft.go', text, (root) => [root.hasError, root.text])).toEqual([false, text]);
  expectRead(text, statement.split('; ').at(-1) ?? '');
  expectRead(text, 'rf.vote++');
});

test('the argument of new is an expression, also in a print', () => {
  const [stmt] = parse('raft.go', around(inMethod('x := new(a + 1)'))).funcs[2]?.stmts ?? [];
  expect(stmt?.assignments[0]?.value).toMatchObject({ callee: { text: 'new' }, args: [{ operator: '+' }] });
  expect(parsePrint('raft.go:1 *new(a + 1), b').expressions).toEqual(['*new(a + 1)', 'b']);
  expect(() => parsePrint('raft.go:1 new(a +), b')).toThrow('expected expressions');
});

test.each([
  inMethod('var x Args = {Term: 1}'),
  inMethod('if x { f(('),
  inMethod('x := "open'),
  inMethod('x := ?? `\nfunc Quoted() {}\n`'),
  'func m<T>(x T) {\n}',
  'type Broken enum {\n\tA, B\n}',
])('code that cannot be read loses only its own declaration: %j', (code) => {
  const text = around(code);
  expect(namesIn(text)).toEqual(['First', 'Last']);
  expectRead(text, 'rf.vote++');
});
