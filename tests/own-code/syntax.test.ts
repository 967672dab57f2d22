import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { ProbePlan } from '../../src/failures/prints/probe-plan.ts';
import { ReadingProbes } from '../../src/languages/typescript/prelude/reading-probes.ts';
import { watchedBundle, withoutProbes } from '../../src/languages/typescript/variables/watched-bundle.ts';
import { unknownStatements } from './unknown-statements.ts';

test.each([
  'abstract class A { abstract g(): void; f() { HERE } }',
  'const A = class { f() { HERE } };',
  'class A { static { HERE } }',
  'class A extends mix(() => { HERE }) {}',
  'namespace N { export function f() { HERE } }',
  'export namespace N { export class A { f() { HERE } } }',
  'export default function () { HERE }',
  'export default class { f() { HERE } }',
  'export default { f() { HERE } };',
  'const f = function* () { HERE };',
  'function* f() { yield () => { HERE }; }',
  'function f(g = () => { HERE }) {}',
  'const { g = () => { HERE } } = options;',
  'for await (const line of lines) { HERE }',
  'function f() { using timer = start(); HERE }',
])('a statement is known, and takes a print, in: %s', (form) => {
  const source = form.replace('HERE', '\nwork(1);\n');
  expect(unknownStatements(source).unknown).toEqual([]);
  const [{ insertions }] = new ProbePlan([{ file: 'a.ts', line: 2, expressions: ['7'] }], new Map([['a.ts', source]]))
    .files;
  const probed = insertions.reduceRight(
    (text, each) => text.slice(0, each.at) + each.text + text.slice(each.at),
    source,
  );
  expect(transformSync(probed, { loader: 'ts' }).code).toMatch(/\(\) => 7\);\s+work\(1\)/);
});

/** The message with which some code fails when it has probes. */
async function messageOf(body: string): Promise<string> {
  const watched = watchedBundle({ code: `(() => { // a.ts\n${body}})`, fileName: 'bundle.js' });
  try {
    await watched.script.runInNewContext()(new ReadingProbes(watched.sites.length))();
    return 'no error';
  } catch ({ message }) {
    return withoutProbes(message, watched);
  }
}

test.each([
  '"use strict"; Object.freeze({ a: 1 }).a = 2;',
  'async function f() { "use strict"; Object.freeze({ a: 1 }).a = 2; } return f();',
])('probes leave strict mode on: %s', async (body) => {
  expect(await messageOf(body)).toContain('read only property');
});

test('a message quotes no probe', async () => {
  expect(await messageOf('async function f() { const { a } = await undefined; } return f();')).toBe(
    "Cannot destructure property 'a' of '(…)' as it is undefined.",
  );
});

test('a promise is read without a guess at a missing await, because correct code keeps promises, too', () => {
  const lines = [];
  new ReadingProbes(1, { log: (_, text) => lines.push(text) }).read(0, () => Promise.resolve());
  expect(lines).toEqual([expect.stringMatching(/^0.a promise$/)]);
});
