import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import type { Bundle } from '../../../../src/harness/nodes/bundle.ts';
import { placesOf } from '../../../../src/harness/nodes/effects/read-effects.ts';
import { isOutOfMemory } from '../../../../src/harness/nodes/out-of-buffers.ts';
import { EVENT } from '../../../../src/harness/nodes/protocol.ts';
import { NodeError } from '../../../../src/harness/nodes/sim-node.ts';
import { World } from '../../../../src/harness/world.ts';
import { GoStackMap } from '../../../../src/languages/go/build/go-stack-map.ts';
import { findLabTree, type LabTree } from '../../../../src/languages/go/build/go-target.ts';
import { loadGo } from '../../../../src/languages/go/build/load-go.ts';
import { GoHost } from '../../../../src/languages/go/wasm/go-host.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import { hasGo } from '../../../go/has-go.ts';

const FOLDER = packagePath('tests', 'go', 'habits');

describe.skipIf(!hasGo())('what students’ Go code does', () => {
  let bundle: Bundle;
  const labTree = findLabTree(join(FOLDER, 'src', 'raft')) as LabTree;

  beforeAll(async () => {
    bundle = readBundle(await loadGo(labTree, 'raft'));
  });
  afterAll(() => {
    // A module is as large as all other bundles together, so it must not stay in memory.
    bundle = { code: '', fileName: '' };
  });

  /** Lets a node carry out a command, and some time pass. Returns the node's output, and the reason if it died. */
  async function run(command: string, { seed = 1, atMs = 10 } = {}) {
    const host = new GoHost(bundle);
    const lines: string[] = [];
    const world = new World({ seed, host, onLog: ({ atMs, text }) => lines.push(`${atMs} ms ${text}`) });
    const options = { peers: [0], me: 0, awaitApply: false };
    const node = world.addNode({ name: 'server 0', program: 'raft', options });
    world.boot(node);
    try {
      await world.run(async () => {
        await world.sleep(atMs);
        void world.call(node, 'start', [command]);
        await world.sleep(5_000);
        void world.call(node, 'getState', []);
        await world.sleep(10);
      });
    } catch (error) {
      if (!(error instanceof NodeError)) throw error;
      const { frames } = new GoStackMap(labTree.root, FOLDER, [join(labTree.root, 'raft', 'raft.go')]).mapStack(
        error.nodeStack,
      );
      return { lines, error: [error.message, ...frames].join('\n'), disk: node.disk };
    } finally {
      host.close();
    }
    return { lines, error: '', disk: node.disk };
  }

  test('what it prints appears, however it prints', async () => {
    expect((await run('print')).lines).toEqual(['10 ms by log', '10 ms by fmt', '10 ms by println']);
  });

  test('a constructor may take its time: calls wait for its end', async () => {
    expect((await run('print', { atMs: 0 })).lines[0]).toMatch(/^5\.\d+ ms by log$/);
  });

  test('a constructor with another name and more parameters is found, and gets nothing for them', async () => {
    expect((await run('show the constructor’s fifth parameter')).lines).toEqual(['10 ms true']);
  });

  test('a service may stand on another one, which has its handlers, and its Raft server under any name', async () => {
    const host = new GoHost(readBundle(await loadGo(labTree, 'kvraft')));
    const world = new World({ seed: 1, host });
    const commands: string[] = [];
    world.observers.add({ onApply: (_node, _index, command) => commands.push(command) });
    const options = { servers: [0], me: 0, maxRaftState: -1 };
    const server = world.addNode({ name: 'server 0', program: 'kvserver', options });
    const clerk = world.addNode({ name: 'clerk 0', program: 'clerk', options });
    world.boot(server);
    world.boot(clerk);
    const answers = await world.run(async () => {
      await world.sleep(10);
      return [await world.call(server, 'getState', []), await world.call(clerk, 'get', ['world'])];
    });
    host.close();
    expect(answers).toEqual(['{"term":1,"isLeader":false}', '"hello world"']);
    // Raft sends both as the same: some servers have the one, others the other.
    expect(commands).toEqual(Array(2).fill('{"raft.Note":{"text":"hello","count":"map"}}'));
  });

  test('numbers are random that a package seeds with the time, and the same for the same seed', async () => {
    const drawn = await Promise.all(
      [1, 2].map(async (seed) => (await run('draw', { seed })).lines[0]?.split(' ').slice(2)),
    );
    expect(new Set(drawn.flat()).size).toBe(4);
    expect((await run('draw')).lines[0]?.split(' ').slice(2)).toEqual(drawn[0]);
  });

  test('two looks at the clock give two numbers: clerks take them as their ids', async () => {
    expect((await run('take two ids from the clock')).lines).toEqual(['10 ms false']);
  });

  test('a loop that waits without sleeping lets others go on', async () => {
    expect((await run('wait for a flag without sleeping')).lines.join()).toMatch(/^30\.\d+ ms the flag is set$/);
    expect((await run('wait for a time by looking at the clock')).lines.join()).toMatch(
      /^15(\.\d+)? ms the time is over$/,
    );
  });

  test('its own log files can be written', async () => {
    expect((await run('write a file')).lines).toEqual(['10 ms <nil> <nil>']);
  });

  test('it may look for the folder of its logs, whose files have virtual times', async () => {
    const { lines } = await run('look for the folder of the logs');
    expect(lines).toEqual(['10 ms true <nil> <nil> 0.log 6 00:00:00.010']);
  });

  test('it may ask for its home, its program and a time zone', async () => {
    const { lines } = await run('ask for the home, the program and a time zone');
    expect(lines).toEqual(['10 ms /var/tmp <nil> <nil> <nil> 8']);
  });

  test('a log is written whatever its folder and its length, but a long one cannot be read back', async () => {
    const { lines } = await run("write a long log into a folder of the student's machine");
    expect(lines).toEqual(['10 ms <nil> read /elsewhere/logs/0.log: input/output error']);
  });

  test('an empty map arrives as one that can be written to, as with gob', async () => {
    expect((await run('send maps')).lines).toEqual([expect.stringMatching(/ ms false true$/)]);
  });

  test('a value in an interface arrives, although only a server that runs elsewhere registers its type', async () => {
    expect((await run('send a pointer')).lines).toEqual([expect.stringMatching(/ ms raft\.Note {hello map\[\]}$/)]);
  });

  test('a method that a student added to the persister writes to the disk', async () => {
    const { disk } = await run('save in two steps');
    expect([disk.state, disk.snapshot]).toEqual(['state', 'snapshot']);
  });

  test('the line that an effect comes from is told to whoever asks', () => {
    const host = new GoHost(bundle);
    const options = { peers: [0], me: 0, awaitApply: false };
    const nothing = { state: '', snapshot: '', logs: false, places: true };
    host.boot(0, { program: 'raft', options, seed: '1', nowMs: 0, ...nothing });
    host.deliver(0, 10, { kind: EVENT.call, id: 1, detail: 0, method: 'start', json: '["send a pointer"]' });
    expect(host.collect(0)).toMatch(/^S0\t/m);
    const [place] = placesOf(host.takeNotes(0));
    expect(place?.stack).toMatch(/^ {4}at raft\.\(\*Raft\)\.Start\.\w+ \(6\.824\/src\/raft\/raft\.go:\d+\)/);
    host.close();
  });

  test('a panic is told with the student’s lines', async () => {
    expect((await run('write to a nil map')).error).toMatchInlineSnapshot(`
      "panic: assignment to entry in nil map
      at raft.(*Raft).Start (src/raft/raft.go:85)"
    `);
  });

  test('log.Fatal is told with what it said, and where', async () => {
    expect((await run('log.Fatal')).error).toMatchInlineSnapshot(
      `
      "the program exited with code 1; its last output: 2022/01/11 00:00:00 this cannot be
      at raft.(*Raft).Start (src/raft/raft.go:87)"
    `,
    );
  });

  test('a lock taken twice is a deadlock, told with the places that wait', async () => {
    expect((await run('lock twice')).error).toMatchInlineSnapshot(`
      "all goroutines are asleep: a lock is held forever by a goroutine that is itself blocked
      goroutine 11 [sync.Mutex.Lock]
      at raft.(*Raft).Start.func2 (src/raft/raft.go:91)
      started by raft.(*Raft).Start (src/raft/raft.go:89)"
    `);
  });

  test('memory that is used up is known from other crashes', async () => {
    const { error } = await run('use up the memory');
    expect(error).toMatch(/^fatal error: out of memory\nat raft/);
    expect(isOutOfMemory(error)).toBe(true);
  });

  test('endless recursion ends the server', async () => {
    expect((await run('recurse')).error).toMatchInlineSnapshot(`"stack overflow: infinite recursion"`);
  });
});
