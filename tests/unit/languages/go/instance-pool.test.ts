import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { collectGarbage } from '../../../../src/base/engine-options.ts';
import { InstancePool } from '../../../../src/languages/go/wasm/go-instance.ts';
import { MEMORY_SIZES, SPARE_BYTES } from '../../../../src/languages/go/wasm/node-memory.ts';
import { compileModule } from '../../../../src/languages/go/wasm/web-assembly.ts';

/** `(module (memory (export "mem") 1))` */
const newPool = () =>
  new InstancePool(compileModule(Buffer.from('0061736d010000000503010001070701036d656d0200', 'hex')));
const KEPT = SPARE_BYTES / MEMORY_SIZES[0];
const EMPTY = { memory: [], memoryBytes: 0, globals: [] };

const take = (pool: InstancePool, count: number) => Array.from({ length: count }, () => pool.take());

test('a process keeps the latest instances, up to a number of bytes', () => {
  const pool = newPool();
  const used = take(pool, KEPT + 5);
  for (const instance of used) pool.giveBack(instance);
  const reused = take(pool, KEPT + 5).map((instance) => used.indexOf(instance));
  expect(reused.filter((index) => index >= 0).sort((a, b) => a - b)).toEqual([...used.keys()].slice(5));
});

test('new instances of another module displace as many spare ones', () => {
  const [first, second] = [newPool(), newPool()];
  const used = take(first, 4);
  for (const instance of used) first.giveBack(instance);
  take(second, 3);
  expect(take(first, 4).filter((instance) => used.includes(instance))).toHaveLength(1);
});

test('a spare instance keeps neither its owner alive, nor any byte for the next one', async () => {
  const pool = newPool();
  const instance = pool.take();
  instance.begin({}, EMPTY);
  const owner = new WeakRef(instance.owner);
  for (const at of [0, 65_535, 65_536, instance.bytes.length - 1]) instance.bytes[at] = 7;
  pool.giveBack(instance);
  await setImmediate();
  collectGarbage();
  expect(owner.deref()).toBeUndefined();
  expect(pool.take()).toBe(instance);
  instance.begin({}, EMPTY);
  expect(instance.bytes.indexOf(7)).toBe(-1);
});
