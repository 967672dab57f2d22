import { expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith, IDLE_RAFT } from '../../cli/labs.ts';

/** A Raft that elects nobody. Its first line has the imports, so the given lines begin with line 2. */
function raftWith(...lines) {
  const start =
    "import { on, EventEmitter } from 'node:events'; import { setTimeout as sleep } from 'node:timers/promises';";
  const raft = `const raft = ${IDLE_RAFT.replaceAll('\n', '')}; raft.rpc.Ask = () => ({ ok: true });`;
  return { 'raft.ts': [`${start} export function makeRaft(env) { ${raft}`, ...lines, 'return raft; }'].join('\n') };
}

async function screenOf(files, args = 'test 2A/initial-election --seeds 1') {
  const { stdout, stderr, exitCode } = await labs(args.split(' '), { cwd: folderWith(files) });
  expect(exitCode, stderr).toBe(1);
  return stdout;
}

test('an aborted sleep is an unhandled rejection at its await, with the call that dropped the promise', async () => {
  const screen = await screenOf(
    raftWith(
      'const stop = new AbortController();',
      'async function beat() {',
      '  await sleep(100, undefined, { signal: stop.signal });',
      '}',
      'void beat();',
      'setTimeout(() => stop.abort(), 5);',
    ),
  );
  expect(screen).toMatch(/^raft.ts:4:3: error: server \d crashed: unhandled rejection: AbortError/m);
  expect(screen).toMatch(/6 │ +void beat\(\); {2}→ nothing handles the rejection/);
});

test.each([
  [
    'a promise that nobody awaits',
    3,
    [
      'let fail;',
      'const waiter = new Promise((_, reject) => { fail = reject; });',
      "setTimeout(() => fail(new Error('deposed')));",
    ],
  ],
  [
    'a finally without a catch',
    3,
    ["const lost = Promise.reject('no'); lost.catch(() => {});", 'lost.finally(() => {});'],
  ],
  ['a TypeError', 3, ['sleep(1).then((reply) => {', 'return reply.term;', '});']],
  ['an async callback', 4, ['setTimeout(async () => {', 'await sleep(1);', "throw new Error('no');", '});']],
])('the rejection of %s is at line %i', async (_, line, lines) => {
  expect(await screenOf(raftWith(...lines))).toMatch(
    new RegExp(`^raft.ts:${line}:\\d+: error: .*unhandled rejection`, 'm'),
  );
});

test.each([
  ['has no field ok', ["const reply = env.peers[0].call('Ask', {});", 'if (reply.ok) raft.kill();']],
  ['is tested like a value', ['if (!isUpToDate()) raft.kill();', 'async function isUpToDate() { return false; }']],
  ['is tested like a value', ['const ok = env.peers[0].call(`Ask`, {});', 'if (ok && env.me > 9) raft.kill();']],
  ['is tested like a value', ["const reply = env.peers[0].call('Ask', {});", 'if (reply === undefined) raft.kill();']],
  ['is used as a number or a string', ['const votes = sleep(1, 2);', 'if (votes > 1) raft.kill();']],
  ['ends up in getState().term', ['const term = sleep(1, 2);', 'raft.getState = () => ({ term, isLeader: false });']],
])('a promise that %s suggests the missing await', async (how, lines) => {
  const screen = await screenOf(raftWith(...lines));
  expect(screen).toContain(`raft.ts:2: a promise ${how}; is an await missing?`);
  expect(screen.replaceAll(/│ +/g, '│ ')).toContain(`2 │ ${lines[0]}`);
});

test.each([
  ['args.entries[0].#command', "void env.peers[0].call('Ask', { entries: [new Entry()] });"],
  ['the Map in state.seen', 'env.persister.saveState(JSON.stringify({ seen: new Map([[1, 2]]) }));'],
  ['the Error in reply.err', "raft.rpc.Ask = () => ({ err: new Error('no') }); void env.peers[0].call('Ask', {});"],
])('it is named that JSON loses %s', async (what, line) => {
  expect(await screenOf(raftWith('class Entry { term = 1; #command = 2; }', line))).toContain(
    `raft.ts:3: JSON loses ${what};`,
  );
});

test('it is named that structuredClone loses a private field, even of an object with toJSON', async () => {
  const screen = await screenOf(
    raftWith(
      'class Entry { #command = 2; toJSON() { return this.#command; } }',
      'structuredClone({ seen: new Map() });',
      "void env.peers[0].call('Ask', { entries: structuredClone([new Entry()]) });",
    ),
  );
  expect(screen).toContain('raft.ts:4: structuredClone loses value[0].#command;');
  expect(screen).not.toContain('raft.ts:3');
});

test('correct uses of promises and JSON get no advice', async () => {
  const screen = await screenOf(
    raftWith(
      'const pending = new Map([[1, sleep(5)]]); let running;',
      'const known = pending.get(1); if (known && pending.get(1)) console.log(known, JSON.stringify(pending));',
      'if (!running) running = sleep(1); if (running) running ||= sleep(2);',
      "const asked = env.me > 0 ? env.peers[0].call('Ask', {}) : undefined; if (asked) raft.kill();",
      'const maybe = () => (env.me > 0 ? (async () => {})() : undefined);',
      'void (async () => { const flush = maybe(); if (flush) await flush; })();',
      "void env.peers[0].call('Ask', new (class { #term = 1; toJSON() { return this.#term; } })());",
    ),
  );
  expect(screen).toContain('no leader');
  expect(screen).not.toMatch(/await missing|JSON loses/);
});

test('--at shows where each async function waits, and since when', async () => {
  const files = raftWith(
    'const inner = async () => ({ value: await new Promise(() => {}) });',
    'async function outer() { await sleep(700); void apply();',
    '  await inner(); }',
    "async function apply() { for await (const _ of on(new EventEmitter(), 'commit')); }",
    'async function* idle() { try { await Promise.reject(1); } catch {} yield 1; }',
    'void (async () => sleep(5))();',
    'if (env.me === 0) { void outer(); void outer(); void idle().next(); }',
  );
  const screen = await screenOf(files, 'explain 2A/initial-election@1 --at end');
  expect(screen.slice(screen.indexOf('The async'))).toMatchInlineSnapshot(`
    "The async functions of server 0
      waits  raft.ts:5: async function apply() { for await (const _ of on(new EventEmitter(), 'commit')); } → since 700 ms (2 calls)
      waits  raft.ts:2: const inner = async () => ({ value: await new Promise(() => {}) }); → since 700 ms (2 calls)
      from   raft.ts:4: await inner(); }
    "
  `);
});

test('the awaits of CommonJS and of ES modules are each seen once', async () => {
  const files = {
    ...raftWith("void (async () => { await require('./old.cjs')(); })();"),
    'old.cjs': 'module.exports = async () => { await new Promise(() => {}); };',
  };
  const screen = await screenOf(files, 'explain 2A/initial-election@1 --at end');
  expect(screen).toMatch(/of server 2\n {2}waits +old.cjs:1: .* since 0 ms\n {2}from +raft.ts:2: .*\n$/);
});

const SERVICE = (handler, get) => ({
  'grading.config.json': '{ "version": 1, "course": "2026" }',
  'kvsrv.ts': `export const makeKVServer = () => ({ kill() {}, rpc: {
    ${handler}
  } });
  export const makeClerk = (env) => { const ask = ${get};
    return { get: ask, put: ask }; };`,
});

test.each([
  ['a handler’s await', 2, SERVICE('async Get() { await new Promise(() => {}); }', "() => env.server.call('Get', {})")],
  [
    'a handler’s promise',
    2,
    SERVICE(
      'Get() { const { promise } = Promise.withResolvers(); return promise; }',
      "async () => await env.server.call('Get', {})",
    ),
  ],
  [
    'the promise that an async function returns',
    5,
    SERVICE('', 'async () => { await 1;\n return new Promise(() => {}); }'),
  ],
  ['a clerk’s promise', 4, SERVICE('', '() => new Promise(() => {})')],
])('a hang shows %s', async (_, line, files) => {
  expect(await screenOf(files, 'test 2/reliable-put --seeds 1')).toMatch(
    new RegExp(`^ +${line} │ .*\\s→ waits since [\\d,]+ ms`, 'm'),
  );
});

test('a hang in Gossip Glomers shows an await at the top level', async () => {
  const main = `import { createInterface } from 'node:readline';
for await (const line of createInterface({ input: process.stdin })) {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === 'echo') await new Promise(() => {});
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: 'init_ok', in_reply_to: body.msg_id } }));
}`;
  expect(await screenOf({ 'echo.mjs': main }, 'test 1 --course gossip-glomers --seeds 1')).toMatch(
    /^ +4 │ .*\s→ waits/m,
  );
});

test.each([
  ['2022', 'kvraft', 'undefined', 'returned nothing, not a string'],
  ['2026', 'kvraft1', "'x'", 'returned "x", not { err, value, version }'],
])('labs compare takes a wrong reply of a clerk of %s for the student’s error', async (_, lab, value, message) => {
  const code = `export const makeKVServer = () => ({ rpc: {}, raft: ${IDLE_RAFT}, kill() {} });
    export const makeClerk = () => ({ get: async () => ${value}, put: async () => {}, append: async () => {} });`;
  const { exitCode, stderr } = await labs(['compare', lab], {
    cwd: folderWith({ [`${lab}.ts`]: code }),
  });
  expect(stderr).toContain(message);
  expect(exitCode).toBe(1);
});
