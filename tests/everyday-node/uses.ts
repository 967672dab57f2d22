/** Uses of everything that the simulation has of Node. Each is the body of an async function, and real Node gives its answer. */
const OF_MODULES = String.raw`
const e = new EventEmitter(), s = []; e.on('a', () => s.push(1)).once('a', () => s.push(2)).prependListener('a', () => s.push(0)); e.emit('a'); e.emit('a'); return s
new EventEmitter().emit('error', new RangeError('x'))
const e = new EventEmitter().setMaxListeners(1), f = () => {}; e.on('a', f).on('a', () => {}); return [e.listenerCount('a'), e.listenerCount('a', f), e.eventNames()]
const e = new EventEmitter(), p = events.once(e, 'a'); e.emit('a', 1, 2); return [await p, e.eventNames()]
const e = new EventEmitter(), p = events.once(e, 'a'); e.emit('error', new RangeError('x')); return p
const e = new EventEmitter(), p = events.once(e, 'error'); e.emit('error', 1); return p
return events.once(new EventEmitter(), 'a', { signal: AbortSignal.timeout(5) })
return (await events.once(AbortSignal.timeout(5), 'abort'))[0].type
const e = new EventEmitter(), s = [], all = events.on(e, 'a'); e.emit('a', 1); setTimeout(() => e.emit('a', 2)); for await (const v of all) if (s.push(v) === 2) break; return [s, e.eventNames()]
const e = new EventEmitter(), s = [], all = events.on(e, 'a', { close: ['end'] }); e.emit('a', 1); e.emit('end'); for await (const v of all) s.push(v); return s
for await (const v of events.on(new EventEmitter(), 'a', { signal: AbortSignal.timeout(5) }));
function Old() { events.call(this); } util.inherits(Old, events); return [new Old().emit('a'), events === EventEmitter, events.defaultMaxListeners]
const e = new EventEmitter(); events.setMaxListeners(3, e, new AbortController().signal); return e.getMaxListeners()
assert(false)
try { assert.ok(0, 'the term went back'); } catch (e) { return [e.message, e instanceof assert.AssertionError, e instanceof Error, e.actual]; }
try { assert.strictEqual(1, 2); } catch (e) { return e.message; }
try { assert.deepStrictEqual(new Map([[1, 2]]), new Map([[1, 3]])); } catch (e) { return /1 => 2[^]*1 => 3/.test(e.message); }
assert.deepStrictEqual(new Set([1]), new Set([2]))
assert.deepStrictEqual({ a: new Map([[1, 2], [3, 4]]), b: NaN }, { b: NaN, a: new Map([[3, 4], [1, 2]]) })
assert.deepStrictEqual({ a: undefined }, {})
assert.deepStrictEqual(Buffer.from('a'), Buffer.from('b'))
assert.equal(1, '1'); assert.deepEqual([1], ['1']); assert.ifError(null); assert.doesNotMatch('a', /b/)
assert.equal(NaN, NaN); assert.deepEqual([NaN], [NaN]); assert.notEqual(1, 2); assert.notDeepEqual([1], [2])
assert.notEqual(NaN, NaN)
strict.equal(1, '1')
assert.throws(() => { throw new TypeError('x'); }, { name: 'TypeError' }); await assert.rejects(Promise.reject(new Error('x')), /x/)
assert.match('a', /b/)
assert.fail(new RangeError('x'))
return [util.format('%s %d %j %O', 'a', 1, { a: 1 }, [1]), util.formatWithOptions({ depth: 0 }, [[1]]), util.stripVTControlCharacters('\x1b[1ma')]
return [new Map([[1, new Set([2])]]), Buffer.from('ab'), { [util.inspect.custom]: () => 'own' }, new (class Log { a = 1; })()].map((each) => util.inspect(each))
return [util.isDeepStrictEqual({ a: 1, b: [2] }, { b: [2], a: 1 }), util.isDeepStrictEqual(new Set([1]), new Set([2]))]
return [await util.promisify((x, f) => f(null, x))(1), await util.promisify(setTimeout)(5, 'v'), await util.promisify(setImmediate)(2)]
return util.promisify((f) => f(new RangeError('x')))()
return new Promise((resolve) => util.callbackify(async (x) => x)(1, (...args) => resolve(args)))
return [util.debuglog('raft').enabled, util.deprecate((x) => x, 'old')(1), new util.TextDecoder().decode(new util.TextEncoder().encode('é'))]
return [new ArrayBuffer(1), async () => {}, new Date(0), new Map(), new Error(), Promise.resolve(), /a/, new Set(), Buffer.alloc(1), {}].map((v) => ['ArrayBuffer', 'AsyncFunction', 'Date', 'Map', 'NativeError', 'Promise', 'RegExp', 'Set', 'TypedArray', 'Uint8Array'].filter((n) => util.types['is' + n](v)))
return ['utf8', 'hex', 'base64', 'base64url', 'latin1', 'utf16le'].map((n) => { const t = Buffer.from('é€😀?>~').toString(n); return [escape(t), Buffer.from(t, n), Buffer.byteLength(t, n)]; })
const b = Buffer.alloc(20); b.writeUInt32BE(7); b.writeBigUint64LE(9n, 4); b.writeDoubleBE(1.5, 12); return [b.toString('hex'), b.readUintBE(1, 6), String(b.readBigInt64LE(4))]
const b = Buffer.concat([Buffer.from('ab'), new Uint8Array([99])]), u = new Uint8Array(3); b.copy(u); return [b.subarray(1) + '', b.equals(u), b.includes(u), b.indexOf('c'), Buffer.of(1)]
return [Buffer.from(JSON.parse(JSON.stringify(Buffer.from('a')))), buffer.Buffer === Buffer, Buffer.alloc(1) instanceof Uint8Array, buffer.atob('YQ=='), structuredClone(Buffer.from('a'))[0]]
return [Buffer.alloc(3, ''), Buffer.alloc(3, 'é'), Buffer.alloc(2).write('a€')]
return [path.join('a', '..', 'b/', 'c.txt'), path.parse('/a/b.c'), path.format({ dir: 'a', base: 'b' }), path.relative('/a/b', '/a/c'), path.resolve('/a', 'b'), path.posix.basename('a/b.c', '.c'), path.extname('a.b'), path.isAbsolute(path.resolve('a'))]
const from = performance.now(); return [await timers.setTimeout(30, 'v', { ref: false }), hooks.performance.now() - from > 25, await timers.setImmediate(1)]
return timers.setTimeout(1e6, 1, { signal: AbortSignal.timeout(5) })
return timers.setTimeout(5, 1, { signal: AbortSignal.abort('why') }).catch((e) => [e.cause, e.message])
const s = []; for await (const v of timers.setInterval(2, 'v')) if (s.push(v) === 3) break; await timers.scheduler.wait(1); await timers.scheduler.yield(); return s
for await (const v of timers.setInterval(2, 'v', { signal: AbortSignal.timeout(9) }));
let n = 0; return new Promise((resolve) => { const t = setTimeout(() => (++n < 3 ? t.refresh() : resolve(n)), 1); })
let n = 0; const t = setTimeout(() => n++, 1); await timers.setTimeout(1); t.refresh(); await timers.setTimeout(1); return n
let n = 0; const t = plain.setTimeout(() => n++, 1).refresh(); clearTimeout(t); t.refresh(); clearInterval(+setInterval(() => n++)); setTimeout(() => n++).close(); await timers.setTimeout(9); return n
let n = 0; { using once = setTimeout(() => n++, 1), often = setInterval(() => n++, 1), soon = setImmediate(() => n++); } await timers.setTimeout(5); return n
let n = 0; { await using kept = setTimeout(() => n++, 1); await timers.setTimeout(5); await using cleared = setTimeout(() => n++, 2); } await timers.setTimeout(5); return n
let n = 0; const [a, b] = [new DisposableStack(), new AsyncDisposableStack()], t = setTimeout(() => n++, 2); const same = a.use(t) === t; b.use(setInterval(() => n++, 2)); a.dispose(); await b.disposeAsync(); await timers.setTimeout(5); return [n, same]
{ using text = 'a'; }
const t = setTimeout(() => {}); return [t.hasRef(), t.unref() === t, t.hasRef(), t.ref().hasRef(), setImmediate(() => {}).unref().hasRef()]
return ['md5', 'sha1', 'sha224', 'SHA256', 'sha384', 'sha512'].map((n) => [crypto.createHash(n).update('a').copy().update('ff', 'hex').update(new Uint16Array([258])).digest('base64url'), crypto.createHmac(n, 'k').update('é').digest(), crypto.hash(n, 'a')])
return [crypto.randomUUID().length, crypto.randomBytes(70000).length, crypto.randomInt(3, 4), crypto.randomFillSync(new Uint32Array(2), 1)[0], crypto.webcrypto.getRandomValues(new Uint8Array(2)).length, await util.promisify(crypto.randomInt)(1)]
return [new Set(Array.from({ length: 99 }, () => crypto.randomInt(2 ** 47) % 2)).size, crypto.timingSafeEqual(Buffer.from('a'), Buffer.from('b'))]
crypto.randomInt(1.5)
const { env } = process; return [env.NO_SUCH_NAME, env === process.env, imported === process, typeof process.hrtime.bigint(), await new Promise((r) => process.nextTick(r, 1))]
Object.freeze({ a: 1 }).a = 2
undeclared = 1
const copy = structuredClone(JSON.parse('{"__proto__":1}')); copy.__proto__ = 2; return copy
`;

const OF_LANGUAGE = String.raw`
const { promise, resolve } = Promise.withResolvers(); resolve(1); return [await promise, await Promise.try((x) => x, 2)]
return [Object.groupBy([1, 2, 3], (n) => n % 2), [...Map.groupBy([1, 2], String)], await Array.fromAsync([Promise.resolve(1)])]
return new Map([[1, 2], [3, 4], [5, 6]]).values().drop(1).map((n) => n + 1).filter(Boolean).flatMap((n) => [n, n]).take(3).toArray()
return [[1, 2].values().reduce((a, b) => a + b), Iterator.from([1]).some(Boolean), [].values() instanceof Iterator, [1].keys().find((n) => n === 0)]
const [a, b] = [new Set([1, 2]), new Set([2, 3])]; return [...[a.union(b), a.intersection(b), a.difference(b), a.symmetricDifference(b)].map((s) => [...s]), a.isSubsetOf(b), a.isSupersetOf(a), a.isDisjointFrom(b), util.inspect(a)]
const view = new DataView(new ArrayBuffer(2)); view.setFloat16(0, 1.337); return [RegExp.escape('a.b\n'), Math.f16round(1.337), view.getFloat16(0), [...new Float16Array([1.337])]]
const a = new Uint8Array([1, 2]).buffer, b = a.transfer(3); return [a.detached, a.byteLength, b.detached, [...new Uint8Array(b.transferToFixedLength())]]
const copy = structuredClone(new Float16Array([1.5])); return [copy instanceof Float16Array, [...copy], new Map().getOrInsert('a', 1), Error.isError(new Error())]
`;

/** An ES module whose `answers()` resolves to each use with its value, or with the name of its error. */
export function moduleOfUses(): string {
  const uses = (OF_LANGUAGE + OF_MODULES).split('\n').filter(Boolean);
  return `
import assert from 'assert';
import strict from 'node:assert/strict';
import * as buffer from 'node:buffer';
import crypto from 'node:crypto';
import events, { EventEmitter } from 'node:events';
import path from 'path';
import hooks from 'node:perf_hooks';
import imported from 'node:process';
import * as plain from 'node:timers';
import * as timers from 'node:timers/promises';
import util from 'node:util';

export async function answers() {
  const alive = setInterval(() => {}, 1000);
  const all = {};
  ${uses.map((use) => `all[${JSON.stringify(use)}] = JSON.stringify([await (async () => { ${use} })().catch((e) => 'throws ' + e.name)]);`).join('\n')}
  clearInterval(alive);
  return all;
}`;
}
