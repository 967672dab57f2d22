import { symlinkSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findCourse } from '../../src/labs/courses/registry.ts';
import { CHALLENGES } from '../../src/labs/glomers/challenges.ts';
import { entryFor } from '../../src/labs/glomers/define-test.ts';
import { findSubmission } from '../../src/languages/find-submission.ts';
import { moduleOf } from '../../src/languages/go/glomers/go-module.ts';
import { sourceOf } from '../../src/languages/source-of.ts';
import { candidatesFor, chooseProgram } from '../../src/runner/submission/glomers/choose-program.ts';
import { findPrograms } from '../../src/runner/submission/glomers/find-programs.ts';
import { folderWith } from '../cli/labs.ts';

const go = (code = ''): string =>
  `package main\nimport "github.com/jepsen-io/maelstrom/demo/go"\nfunc main() { ${code} }\n`;
const LIBRARY = 'process.stdin; export const reply = { in_reply_to: 1 };';

function goFolders(code: string, ...names: string[]): Record<string, string> {
  return Object.fromEntries(names.map((name) => [`${name}/main.go`, go(code)]));
}

/** The parts that `labs test` runs in a folder, each with its program. */
function chosenIn(files: Record<string, string>): string {
  const folder = folderWith(files);
  const parts = findSubmission(folder).partsIn(findCourse('gossip-glomers'));
  const chosen = CHALLENGES.filter(({ id }) => parts.includes(id)).map(({ id, workload }) => {
    const candidates = candidatesFor(entryFor(workload, id), findPrograms(folder));
    return `${id}=${candidates.map(({ path }) => relative(folder, path) || '.')}`;
  });
  return chosen.join(' ');
}

test('the parts are in the order of the challenges', () => {
  expect(
    findCourse('gossip-glomers')
      .parts.map(({ id }) => id)
      .join(' '),
  ).toBe('1 2 3a 3b 3c 3d 3e 4 5a 5b 5c 6a 6b 6c');
});

test.each<[string, Record<string, string>, string]>([
  ['numbers', goFolders('"topology"', 'ch3a', '03-B', '3c_gossip'), '3a=ch3a 3b=03-B 3c=3c_gossip'],
  ['words', goFolders('', 'echo', 'kafka/single', 'kafka/multi'), '1=echo 5a=kafka/single 5b=kafka/multi'],
  ['a first step without a letter', goFolders('', 'txn', 'txn-6b'), '6a=txn 6b=txn-6b'],
  ['an old copy', goFolders('', 'counter', 'counter-old', 'pn-counter'), '4=counter'],
  [
    'a folder around all',
    goFolders('', 'ann-b-echo/kafka', 'ann-b-echo/ids'),
    '2=ann-b-echo/ids 5a=ann-b-echo/kafka 5b=ann-b-echo/kafka 5c=ann-b-echo/kafka',
  ],
  ['one program for all', { 'cmd/main.go': go('"m/handlers"'), 'handlers/all.go': '"echo" "generate"' }, '1=cmd 2=cmd'],
  ['several programs in one folder', { 'echo.go': go(), 'counter.go': go() }, '1=echo.go 4=counter.go'],
  [
    'scripts with a library',
    { 'lib.ts': `${LIBRARY} 'txn'`, 'echo.ts': "import './lib.js'", 'echo.js': LIBRARY, 'ids.js': "require('./lib')" },
    '1=echo.ts 2=ids.js',
  ],
  ['Maelstrom beside the solution', { ...goFolders('', 'counter', 'm/demo/echo'), 'm/doc/a.md': '' }, '4=counter'],
])('programs are found in a layout with %s', (_, files, expected) => {
  expect(chosenIn(files)).toBe(expected);
});

test('a script stays the program, however it and its helpers import each other', () => {
  const helpers = ['a', 'b', 'c', 'd'];
  const importsOf = (names: string[]) => names.map((name) => `import './${name}.ts';\n`).join('');
  const imported = fc.array(fc.subarray([...helpers, 'main']), {
    minLength: helpers.length,
    maxLength: helpers.length,
  });
  const exported = fc.constantFrom('', 'export type Id = string;', 'export const id = 1;', 'export { id };');
  fc.assert(
    fc.property(imported, exported, (lists, exports) => {
      const files = helpers.map((name, at) => [`${name}.ts`, `${importsOf(lists[at])}export function ${name}() {}`]);
      const main = `${importsOf(helpers)}${exports}\nstart();\n${LIBRARY}`;
      const programs = findPrograms(folderWith({ ...Object.fromEntries(files), 'main.ts': main }));
      expect(programs.map(({ file }) => basename(file))).toEqual(['main.ts']);
    }),
    { numRuns: 30 },
  );
});

test('a step without a program takes that of a later step, and no guess is made between equals', () => {
  const folder = folderWith(goFolders('', '3a-broadcast', '3e-broadcast', 'kafka-x', 'kafka-y'));
  const choose = (...what: Parameters<typeof entryFor>) =>
    chooseProgram(entryFor(...what), findPrograms(folder), folder);
  expect(choose('broadcast', '3b').path).toBe(join(folder, '3e-broadcast'));
  expect(() => choose('kafka', '5a')).toThrow('has several programs for challenge 5a (kafka): kafka-x, kafka-y');
  expect(() => choose('echo', '1')).toThrow('has no program for challenge 1 (echo)');
});

test('a hand-out stays one with a challenge in it, and a Raft for Maelstrom is none', () => {
  const files = { 'raft/raft.go': 'package raft', ...goFolders('', 'echo') };
  expect(findSubmission(folderWith({ ...files, 'go.mod': 'module 6.824' })).courseId).toBe('2022');
  const own = folderWith({ ...files, 'go.mod': 'require github.com/jepsen-io/maelstrom/demo/go v0.0.0' });
  expect(findSubmission(own).courseId).toBe('gossip-glomers');
});

test('a program that was handed in gets no module from outside its folder', () => {
  const folder = folderWith({
    'ann/echo/go.mod': 'module echo\nreplace (\n\ta => ../lib\n\tb => ../../bob\n\tc => ../link\n)\n',
    'ann/echo/main.go': go(),
    'ann/lib/go.mod': 'module a',
    'bob/go.mod': 'module bob',
    'go.work': 'use ./bob',
  });
  symlinkSync(join(folder, 'bob'), join(folder, 'ann/link'));
  const modules = (top?: string) => Object.keys(moduleOf(join(folder, 'ann/echo/main.go'), top).localModules ?? {});
  expect(modules()).toEqual(['bob', 'a', 'b', 'c']);
  expect(modules(join(folder, 'ann'))).toEqual(['a']);
});

test('a script is built with the files that it imports from above its folder', async () => {
  const folder = folderWith({ 'echo/main.js': "require('../lib'); 'echo_ok'", 'lib/index.js': LIBRARY });
  const { inputs } = await findSubmission(join(folder, 'echo')).load([entryFor('echo', '1')]);
  expect(inputs).toContain(join(folder, 'lib', 'index.js'));
});

test('a script for Deno gets the packages that are installed, and advice on the others', async () => {
  const build = (name: string) => {
    const files = { 'echo.js': `import '${name}'; ${LIBRARY}`, 'node_modules/@a/b/c.js': '' };
    return findSubmission(join(folderWith(files), 'echo.js')).load([entryFor('echo', '1')]);
  };
  expect((await build('npm:@a/b@^1.2/c.js')).inputs).toContainEqual(expect.stringMatching(/@a.b.c\.js$/));
  await expect(build('npm:absent@1')).rejects.toThrow('install it with `npm install`');
  await expect(build('jsr:@std/async')).rejects.toThrow('copy the module into your folder');
  await expect(build(`npm:${process.execPath}`)).rejects.toThrow("lies outside the submission's folder");
});

test('a script that is named is the program, even before it reads its input', () => {
  const folder = folderWith({ 'echo.js': 'throw new Error();' });
  expect(findSubmission(join(folder, 'echo.js')).courseId).toBe('gossip-glomers');
});

test('--bin may be a line of shell or a folder, but no program in another language', () => {
  const folder = folderWith({
    'run.sh': '#!/bin/sh\nexec node "$DIR/src/echo.js"\n',
    'src/echo.js': LIBRARY,
    'echo.py': '#!/usr/bin/env python3',
  });
  const source = (name: string) => relative(folder, sourceOf(join(folder, name), entryFor('echo')));
  expect(['run.sh', '.'].map(source)).toEqual(['src/echo.js', 'src/echo.js']);
  expect(() => source('echo.py')).toThrow('echo.py is not a Go, JavaScript or TypeScript program');
});
