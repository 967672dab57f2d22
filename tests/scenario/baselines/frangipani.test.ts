import { expect, test } from 'vitest';
import { fileSystemModel } from '../../../src/checker/file-system-model.ts';
import type { SimNode } from '../../../src/harness/nodes/sim-node.ts';
import { frangipani } from '../../../src/lectures/compare/systems/frangipani.ts';
import { datacenter } from '../../../src/lectures/compare/topology.ts';
import { onStage } from '../../../src/lectures/stage.ts';

test('a file of several blocks is what was written, also when its number belonged to another file before', async () => {
  const text = Array.from({ length: 2_000 }, (_, i) => `line ${i}`).join('\n');
  const seen = await onStage(
    frangipani,
    async (stage) => {
      const [ws1, ws2] = stage.system.clients as [SimNode, SimNode];
      await stage.call(ws1, 'create', '/f');
      await stage.call(ws1, 'write', '/f', text);
      const whole = await stage.call(ws2, 'read', '/f');
      await stage.call(ws2, 'remove', '/f');
      await stage.call(ws1, 'create', '/g');
      return { isWhole: whole === text, next: await stage.call(ws2, 'read', '/g') };
    },
    { topology: datacenter },
  );
  expect(seen).toEqual({ isWhole: true, next: '' });
});

test('system calls give the same results as the model of a file system', async () => {
  const calls = [
    ['mkdir', '/p'],
    ['mkdir', '/p/d'],
    ['create', '/p/d/f'],
    ['create', '/p/d/f'],
    ['create', '/p/missing/f'],
    ['remove', '/p/d'],
    ['rename', '/p/d', '/p/d/inside'],
    ['rename', '/p/d/f', '/p/f'],
    ['create', '/p/g'],
    ['rename', '/p/g', '/p/f'],
    ['rename', '/p/f', '/p/d'],
    ['rename', '/p/d', '/p/e'],
    ['list', '/p'],
    ['list', '/p/f'],
    ['remove', '/p/e'],
    ['remove', '/p/constructor'],
    ['list', '/p'],
  ] as const;
  const seen = await onStage(
    frangipani,
    async (stage) => {
      const outputs: unknown[] = [];
      for (const [op, ...paths] of calls) outputs.push(await stage.call(stage.clientAt('rack-1'), op, ...paths));
      return outputs;
    },
    { topology: datacenter },
  );
  let state = fileSystemModel.init();
  for (const [i, [op, path, to]] of calls.entries()) {
    const step = fileSystemModel.step(state, { op, path, to } as never, seen[i] as never, { shouldStop: () => false });
    expect(step, `${op} ${path} → ${JSON.stringify(seen[i])}`).toMatchObject({ ok: true });
    if (step.ok) state = step.state;
  }
  expect(seen.at(-1)).toEqual(['f']);
});
