import { expect, test } from 'vitest';
import { ray } from '../../../src/lectures/compare/systems/ray.ts';
import { rack } from '../../../src/lectures/compare/topology.ts';
import { onStage, type Stage } from '../../../src/lectures/stage.ts';

const OPTIONS = { topology: rack, clients: 0 };
const RING = Array.from({ length: 9 }, (_, i) => [i, (i + 1) % 9]);

/** Starts programs on the driver at once, and returns their results. */
function drive(stage: Stage, count: number, ...program: unknown[]): Promise<unknown[]> {
  return Promise.all(Array.from({ length: count }, () => stage.call(stage.node('driver'), 'drive', ...program)));
}

test('tasks in a row share one lease', () =>
  onStage(
    ray,
    async (stage) => {
      const sent: string[] = [];
      stage.world.observers.add({ onSend: ({ method }) => void sent.push(method) });
      await drive(stage, 1, 'smallestBefore', { links: RING, steps: 2 });
      await stage.sleep(10);
      expect(sent.filter((method) => /Lease|Execute/.test(method)).join(' ')).toBe(
        'Lease Execute Execute Execute EndLease',
      );
    },
    OPTIONS,
  ));

test('32 tasks of 5 ms take two rounds on 16 CPUs, also after the death of an owner that had them all', () =>
  onStage(
    ray,
    async (stage) => {
      const start = () => drive(stage, 32, 'smallestBefore', { links: RING, steps: 0 });
      void start();
      await stage.sleep(2);
      stage.restart(stage.node('driver'));
      await stage.sleep(1_100);
      const startMs = stage.world.nowMs;
      await start();
      expect(Math.floor((stage.world.nowMs - startMs) / 5)).toBe(2);
    },
    OPTIONS,
  ));

test('tasks that wait for their children leave the CPUs to them', async () => {
  expect(await onStage(ray, (stage) => drive(stage, 17, 'nested'), OPTIONS)).toEqual(Array(17).fill({ value: 1_000 }));
});
