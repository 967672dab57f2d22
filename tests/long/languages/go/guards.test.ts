import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { HarnessBug } from '../../../../src/base/assert.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import type { Bundle } from '../../../../src/harness/nodes/bundle.ts';
import { NodeError, type SimNode } from '../../../../src/harness/nodes/sim-node.ts';
import { World } from '../../../../src/harness/world.ts';
import { GoStackMap } from '../../../../src/languages/go/build/go-stack-map.ts';
import { findLabTree, type LabTree } from '../../../../src/languages/go/build/go-target.ts';
import { loadGo } from '../../../../src/languages/go/build/load-go.ts';
import { GoHost } from '../../../../src/languages/go/wasm/go-host.ts';
import { InstancePool } from '../../../../src/languages/go/wasm/go-instance.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';

const SOURCE = readFileSync(packagePath('tests', 'go', 'guards', 'kvraft.go'), 'utf8');

describe.skipIf(!hasGo())('programs in Go', () => {
  let bundle: Bundle;
  let stackMap: GoStackMap;

  beforeAll(async () => {
    const src = changedReference({ kvraft: null, 'kvraft/kvraft.go': SOURCE, '../secret.go': 'package secret\n' });
    const labTree = findLabTree(src) as LabTree;
    const built = await loadGo(labTree, 'kvraft');
    bundle = readBundle(built);
    stackMap = new GoStackMap(labTree.root, labTree.root, built.inputs);
    return () => {
      bundle = { code: '', fileName: '' };
    };
  });

  function newScene(host: GoHost) {
    const lines: string[] = [];
    const world = new World({ seed: 1, host, onLog: ({ text }) => lines.push(text) });
    const add = (program = 'clerk') => {
      const node = world.addNode({ name: `${program} ${world.nodes.length}`, program, options: { servers: [0] } });
      world.boot(node);
      return node;
    };
    const get = async (clerk: SimNode, key: string): Promise<string> =>
      JSON.parse((await world.call(clerk, 'get', [key])) ?? '');
    return { world, lines, add, get, server: add('kvserver') };
  }

  function play<T>(driver: (scene: ReturnType<typeof newScene>) => Promise<T>): Promise<T> {
    const host = new GoHost(bundle);
    const scene = newScene(host);
    return scene.world.run(() => driver(scene)).finally(() => host.close());
  }

  test('a clerk sees nothing that another one writes, whenever it is made', () =>
    play(async ({ world, add, get }) => {
      const [writer, other] = [add(), add()];
      await world.call(writer, 'put', ['k', 'v']);
      expect([await get(writer, 'k'), await get(other, 'k'), await get(add(), 'k')]).toEqual(['v', '', '']);
    }));

  test.each(['number', 'counter', 'atomic counter', 'generator', 'math/rand', 'crypto/rand', 'clock'])(
    'clerks get different ids from their %s',
    (source) =>
      play(async ({ world, add, get }) => {
        const clerks = Array.from({ length: 6 }, () => add());
        await world.sleep(100);
        expect(new Set(await Promise.all(clerks.map((clerk) => get(clerk, source)))).size).toBe(6);
      }),
  );

  test('a goroutine that a constructor starts goes on in its own clerk, and in no other', () =>
    play(async ({ world, add, get }) => {
      const [clerk] = [add(), add(), add()];
      await world.sleep(1_000);
      // One call by each constructor, three by each goroutine, and this one.
      expect(await get(clerk, 'Count')).toBe('13');
    }));

  test('memory above the heap outlives neither a crash nor a test', async () => {
    for (let tests = 0; tests < 2; tests++) {
      await play(async ({ world, server, add, get }) => {
        const clerk = add();
        expect([await get(clerk, 'Swap'), await get(clerk, 'Swap')]).toEqual(['0', '7']);
        world.stop(server);
        world.boot(server);
        expect(await get(clerk, 'Swap')).toBe('0');
      });
    }
  });

  test('memory that the machine refuses is no fault of the submission', async () => {
    const take = vi.spyOn(InstancePool.prototype, 'take').mockImplementation(() => {
      throw new RangeError('WebAssembly.Instance(): Out of memory');
    });
    await expect(play(({ world }) => world.sleep(1)).finally(() => take.mockRestore())).rejects.toThrow(HarnessBug);
  });

  test('escape sequences never leave a node', () =>
    play(async ({ lines, add, get }) => {
      await get(add(), 'print');
      expect(lines).toEqual(['red ⟨U+001B⟩[2J⟨U+001B⟩]0;title⟨U+0007⟩']);
    }));

  test('neither a line directive nor a forged stack shows a file outside the build', async () => {
    const error = await play(({ add, get }) => get(add(), 'panic')).catch((thrown) => thrown);
    const line = SOURCE.split('\n').indexOf('\t\tpanic("here")') + 1;
    expect(stackMap.mapStack(error.nodeStack).frames).toEqual([`at kvraft.(*Clerk).Get (kvraft/kvraft.go:${line})`]);
  });

  test('a program that overwrites its mailbox has crashed, and the harness has not', async () => {
    const run = play(async ({ add, get }) => {
      const clerk = add();
      await get(clerk, 'overwrite the mailbox');
      await get(clerk, 'k');
    });
    await expect(run).rejects.toThrow(NodeError);
  });
});
