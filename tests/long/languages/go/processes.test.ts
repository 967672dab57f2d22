import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { World } from '../../../../src/harness/world.ts';
import { layOut } from '../../../../src/labs/mapreduce/cluster.ts';
import { findLabTree, type LabTree } from '../../../../src/languages/go/build/go-target.ts';
import { loadGo } from '../../../../src/languages/go/build/load-go.ts';
import { GoHost } from '../../../../src/languages/go/wasm/go-host.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import { hasGo } from '../../../go/has-go.ts';

describe.skipIf(!hasGo())('processes of a MapReduce job in Go', () => {
  test('use files, RPCs and exit codes as on a Unix machine', async () => {
    const labTree = findLabTree(packagePath('tests', 'go', 'habits', 'src', 'mr')) as LabTree;
    const host = new GoHost(readBundle(await loadGo(labTree, 'mapreduce')));
    const lines: string[] = [];
    const world = new World({ seed: 1, host, onLog: ({ text }) => lines.push(text) });
    const files = layOut(world, {}).folder;
    world.observers.add(files);
    world.observers.add({ onExit: (_node, exitCode) => lines.push(`exit code ${exitCode}`) });
    const coordinator = world.addNode({
      name: 'coordinator',
      program: 'coordinator',
      options: { files: [], nReduce: 1 },
    });
    const options = { coordinator: coordinator.id, pid: 7, application: 'wc', holds: [] };
    const worker = world.addNode({ name: 'worker', program: 'worker', options });
    world.boot(coordinator);
    await world.run(async () => {
      await world.sleep(1_000);
      world.boot(worker);
      await world.sleep(1_000);
    });
    host.close();
    expect(lines).toMatchInlineSnapshot(`
        [
          "rename <nil>",
          "read "é\\xff\\u2028" <nil>",
          "append and seek "two"",
          "folder <nil> <nil>",
          "read folder [d maps/] <nil>",
          "glob [mr-0-0] <nil>",
          "missing true true",
          "there already true",
          "call hello worker <nil>",
          "call  greet whom?",
          "call  rpc: can't find method Coordinator.Leave",
          "call  rpc: can't find method Coordinator.Leave",
          "call for <nil> <nil>",
          "call for {} reading body gob: attempt to decode into a non-pointer",
          "go hello later <nil>",
          "call back the worker is here: true <nil>",
          "call back  dial unix /var/tmp/nobody: connect: no such file or directory",
          "exit code 3",
        ]
      `);
    expect(files.names()).toMatchInlineSnapshot(`
        [
          "log",
          "mr-0-0",
          "out",
        ]
      `);
  });
});
