import { describe, expect, test } from 'vitest';
import { NODE_MODULES } from '../../src/harness/realm/node-modules.ts';
import { ECHO, ELECTION, MAKE_RAFT, printedBy, realAnswers, simulatedAnswers } from './answers.ts';
import { moduleOfUses } from './uses.ts';

test('the uses import every module of the list', () => {
  const imported = moduleOfUses().match(/(?<=from '(node:)?)[\w/]+(?=')/g);
  expect(imported).toEqual(Object.keys(NODE_MODULES));
});

describe.each([
  ['a lab', ELECTION],
  ['Gossip Glomers', ECHO],
])('in %s', (_, labTest) => {
  test('every use has the answer of real Node', async () => {
    const real = realAnswers(moduleOfUses());
    expect(real.length).toBeGreaterThan(50);
    expect(await simulatedAnswers(moduleOfUses(), labTest)).toEqual(real);
  });

  test('ES modules are strict, and CommonJS is not', async () => {
    const mode = "(function () { return this ? 'sloppy' : 'strict'; })()";
    const files = {
      'main.ts': `import old from './old.cjs'; import modern from './modern.ts'; console.error(${mode}, modern, old); ${MAKE_RAFT}`,
      'old.cjs': `module.exports = ${mode};`,
      'modern.ts': `export default ${mode};`,
    };
    expect(await printedBy(files, { test: labTest })).toEqual(['strict strict sloppy']);
  });
});

test('a script without imports and exports stays sloppy, and its timers and input are those of Node', async () => {
  const script = `Emitter = require('events');
    process.stdin.addListener('data', (chunk) => console.error(Buffer.isBuffer(chunk), process.stdin instanceof Emitter, typeof setTimeout(() => {})));`;
  expect(await printedBy({ 'main.js': script }, { test: ECHO })).toEqual(['true true object']);
});

test('a timer of a lab is a number with the methods of Node’s timers', async () => {
  const code = `const timer = setTimeout(() => {});
    console.log(typeof timer, typeof timer.unref, typeof process, typeof Buffer, typeof Promise.withResolvers); ${MAKE_RAFT}`;
  expect(await printedBy({ 'raft.ts': code })).toEqual(['number function object function function']);
});

test.each([
  [
    "import fs from 'node:fs/promises'; fs.open();",
    /raft.ts:1:16: 'node:fs\/promises' is a part of Node.*use env.persister/s,
  ],
  ["import 'net';", /bypass the simulated network/],
  ["import 'zlib';", /only these modules are simulated: assert, /],
  [
    "import { createCipheriv } from 'crypto'; createCipheriv();",
    /raft.ts:1:10: 'node:crypto' has no createCipheriv.*createHash/s,
  ],
  ["import * as util from 'node:util'; util.parseArgs();", /raft.ts:1:41: 'node:util' has no parseArgs.*inspect/s],
  ["import crypto from 'node:crypto'; crypto.sign();", /raft.ts:1:35: 'node:crypto' has no sign.*createHash/s],
])('the build error of %s says why, and what to use', async (code, message) => {
  await expect(printedBy({ 'raft.ts': code + MAKE_RAFT })).rejects.toThrow(message);
});
