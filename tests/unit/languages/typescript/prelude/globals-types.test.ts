import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import vm from 'node:vm';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../../src/base/package-path.ts';
import { NODE_MODULES } from '../../../../../src/harness/realm/node-modules.ts';
import { folderWith } from '../../../../cli/labs.ts';
import { tsc } from '../../../../tsc.ts';
import { bootNode } from './node-realm.ts';

const GLOBALS = fileURLToPath(new URL('../../../../../src/sdk/globals.d.ts', import.meta.url));

/** The errors that a strict compiler without the DOM's or Node's types reports for a program. */
function errorsIn(program: string, lib = 'es2023'): string[] {
  const options = `--lib ${lib} --target es2023 --module esnext --strict --exactOptionalPropertyTypes --noEmit`;
  const output = tsc([...options.split(' '), GLOBALS, 'program.ts'], folderWith({ 'program.ts': program }));
  return output
    .split('\n')
    .filter(Boolean)
    .map((line) => line.replace(/^.*error TS\d+: /, ''));
}

test('a program that uses every global type-checks without the types of Node or the DOM', () => {
  expect(
    errorsIn(`
      const id: number = setTimeout((text: string) => text.length, 5, 'x');
      clearTimeout(id); clearInterval(setInterval(() => {}, 1)); clearImmediate(setImmediate(() => {}));
      queueMicrotask(() => console.log(performance.now(), { a: 1 }));
      const copy: { log: Map<string, number> } = structuredClone({ log: new Map<string, number>() });
      const bytes: Uint8Array = new TextEncoder().encode(atob(btoa(String(copy.log.size))));
      const text: string = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
      const random: Uint8Array = crypto.getRandomValues(new Uint8Array(4));
      const controller = new AbortController();
      const signal: AbortSignal = AbortSignal.any([controller.signal, AbortSignal.timeout(50)]);
      signal.addEventListener('abort', (event) => console.error(event.type, signal.reason), { once: true });
      signal.onabort = function () { this.throwIfAborted(); };
      class Bus extends EventTarget {}
      new Bus().dispatchEvent(new CustomEvent('a', { detail: { term: 1 } }));
      const failure: Error = new DOMException('stop', { name: 'AbortError', cause: 1 });
      for (const [name, value] of new URL('/x?a=b', 'http://node-1:7000').searchParams) console.log(name + value);
      export { failure, random, text };
    `),
  ).toEqual([]);
});

test('what a node does not have does not type-check', () => {
  expect(
    errorsIn("import { createCipheriv } from 'node:crypto'; console.log(process.kill, fetch);"),
  ).toMatchInlineSnapshot(`
    [
      "Module '"node:crypto"' has no exported member 'createCipheriv'.",
      "Property 'kill' does not exist on type 'Process'.",
      "Cannot find name 'fetch'.",
    ]
  `);
});

test('the exports of each module are those that run, and those that have types', () => {
  const checks = Object.entries(NODE_MODULES).flatMap(([name, members], position) => [
    `import { ${members.map((each) => `${each} as ${each}${position}`)} } from 'node:${name}';`,
    `import whole${position} from '${name}';`,
    `type Listed${position} = ${members.map((each) => `'${each}'`).join(' | ')} | 'prototype' | 'default' | keyof NodeJS.EventEmitter;`,
    `const only${position}: Listed${position} = '' as keyof typeof whole${position};`,
  ]);
  expect(errorsIn(checks.join('\n'))).toEqual([]);
  const nodeModule = bootNode().evaluate('nodeModule');
  for (const [name, members] of Object.entries(NODE_MODULES))
    expect(
      members.filter((each) => nodeModule(name)[each] === undefined),
      name,
    ).toEqual([]);
});

test('everyday Node type-checks, and so do timers as numbers', () => {
  expect(
    errorsIn(`
      import assert, { ok } from 'node:assert/strict';
      import { createHash, randomBytes } from 'crypto';
      import Emitter, { EventEmitter, once } from 'node:events';
      import { inspect, promisify } from 'node:util';
      let timer: NodeJS.Timeout | undefined = setTimeout(() => {}, 5).unref();
      timer.refresh();
      { using interval = setInterval(() => {}, 5); new DisposableStack().use(interval); }
      let id: ReturnType<typeof setTimeout> = 0;
      class Log extends EventEmitter<{ commit: [index: number] }> { [inspect.custom]() { return 'log'; } }
      new Log().on('commit', (index) => index.toFixed()).emit('commit', 1);
      class Plain extends Emitter { override emit(name: string, ...args: unknown[]) { return super.emit(name, ...args); } }
      new Plain().on('a', (text: string) => text);
      const [index] = await once(new Log(), 'commit');
      const { A, B } = process.env;
      assert(A); ok(B);
      const shard: number = createHash('md5').update(A + B.length).digest().readUInt32BE(0);
      const bytes: Uint8Array = Buffer.concat([randomBytes(8), Buffer.from(A, 'hex')]);
      await promisify(setTimeout)(5);
      const sum: number = await promisify((a: number, done: (error: Error | null, sum: number) => void) => {})(1);
    `),
  ).toEqual([]);
});

test('exactly the globals of a node are declared', () => {
  const text = [GLOBALS, GLOBALS.replace(/globals(?=\.d)/, 'node')].map((path) => readFileSync(path, 'utf8')).join('');
  const declared = text.match(/(?<=^declare (function|var|const|let) )\w+/gm);
  // The language's own library declares the globals of every context. `console` is V8's there, and ours here.
  const plain = vm.runInContext('Object.getOwnPropertyNames(globalThis)', vm.createContext()) as string[];
  const language = new Set(plain.filter((name) => name !== 'console'));
  const names = bootNode().evaluate('Object.getOwnPropertyNames(globalThis)') as string[];
  expect([...new Set(declared)].sort()).toEqual([...names].filter((name) => !language.has(name)).sort());
});

/** Annex B's leftovers, V8's own members, and those whose types have gone. */
const UNTYPED = /^(__.*__|constructor|[gs]etYear|toGMTString|captureStackTrace|stackTraceLimit|arguments|caller)$/;

test('a workspace’s types know the built-ins that run, and no others', () => {
  const { lib } = JSON.parse(
    readFileSync(packagePath('templates', 'workspace', 'tsconfig.json'), 'utf8'),
  ).compilerOptions;
  const classes = 'Array Date Error Iterator Map Number Object Promise Set String Uint8Array WeakMap'.split(' ');
  const owners = ['JSON', 'Math', 'Reflect', ...classes, ...classes.map((name) => `${name}.prototype`)];
  const { evaluate } = bootNode();
  const checks = owners.flatMap((owner) => {
    const names = evaluate(`Object.getOwnPropertyNames(${owner})`).filter((name) => !UNTYPED.test(name));
    return [...names].map((name) => `void ${owner}.${name};`);
  });
  expect(checks).toContain('void Map.prototype.getOrInsert;');
  expect(errorsIn(checks.join('\n'), lib.join())).toEqual([]);
  expect(errorsIn('Math.sumPrecise([]);', lib.join())).toHaveLength(1);
});
