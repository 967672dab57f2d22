import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import type { Bundle } from '../../../src/harness/nodes/bundle.ts';
import { World } from '../../../src/harness/world.ts';
import { GoHost } from '../../../src/languages/go/wasm/go-host.ts';
import { GARBAGE_BYTES, LIBRARY_SWITCH } from '../../../src/languages/go/wasm/library-switches.ts';
import { readBundle } from '../../../src/runner/submission/read-bundle.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';

const FOLDER = packagePath('tests', 'go', 'library');
const KB = 1_024;

/** No limit for garbage: the node has Go's own collector and gob. */
const GO_OWN = 0;

function build(): Bundle {
  const files = readdirSync(FOLDER).map((name) => [
    `kvraft/${name}`,
    readFileSync(join(FOLDER, name), 'utf8').replace(
      'REMEMBERS_GOB, IS_ASIDE',
      `${LIBRARY_SWITCH.remembersGob}, ${LIBRARY_SWITCH.isAside}`,
    ),
  ]);
  const src = changedReference({ kvraft: null, ...Object.fromEntries(files) });
  const urlOf = (name: string) => pathToFileURL(packagePath('src/languages/go/build', `${name}.ts`));
  const script = `import { findLabTree } from '${urlOf('go-target')}';
    import { loadGo } from '${urlOf('load-go')}';
    const built = await loadGo(findLabTree(process.cwd()), 'kvraft', undefined, undefined, { isInstrumented: true });
    process.stdout.write(built.codePath);`;
  const options = { cwd: src, encoding: 'utf8' } as const;
  return readBundle({ codePath: execFileSync(process.execPath, ['--input-type=module', '-e', script], options) });
}

describe.skipIf(!hasGo())('the patched library', () => {
  let bundle: Bundle;

  beforeAll(() => {
    bundle = build();
  });

  async function ask(command: string, garbageBytes: number, variation = {}) {
    const host = new GoHost(bundle, garbageBytes);
    const world = new World({ seed: 1, host, variation });
    const clerk = world.addNode({ name: 'clerk', program: 'clerk', options: { servers: [] } });
    world.boot(clerk);
    const answer = await world.run(() => world.call(clerk, 'get', [command])).finally(() => host.close());
    return { answer: JSON.parse(answer ?? '') as string, races: world.raceLog?.races ?? [] };
  }

  test.each([1, 2, 3, 4, 5, 6])('saves the bytes of Go’s own gob, however a log changes (seed %i)', async (seed) => {
    expect((await ask(`compare ${seed}`, 256 * KB)).answer).toBe('same');
  });

  test('does not encode unchanged entries again, also with pointers and maps', async () => {
    expect(Number((await ask('count', GARBAGE_BYTES)).answer)).toBeLessThan(20);
  });

  test.each([
    ['a field of an entry', 0, true],
    ['a field of an entry behind a pointer', 1, true],
    ['a slice in an entry', 2, true],
    ['a pointer in a command', 3, true],
    ['a map in a command', 4, true],
    ['a field that gob skips', 5, false],
  ])('lets the race detector see as much of a save as Go’s own gob does: %s', async (_, way, isRace) => {
    const waysWith = async (garbageBytes: number) =>
      (await ask(`race ${way}`, garbageBytes, { races: 'finding' })).races.map(({ earlier }) => earlier.way);
    const own = await waysWith(GO_OWN);
    expect(own.includes('gob')).toBe(isRace);
    expect(await waysWith(GARBAGE_BYTES)).toEqual(own);
  });

  /** Returns the hash of what the program has observed, and its number of collections. */
  const observe = async (extra: number, garbageBytes: number) =>
    (await ask(`observe ${extra}`, garbageBytes)).answer.split(' ');

  test('gives a program the same run, whatever it allocates and whenever it collects', async () => {
    const runs = [
      await observe(0, 1_024 * 1_024 * KB),
      await observe(0, GARBAGE_BYTES),
      await observe(0, 64 * KB),
      await observe(50, GARBAGE_BYTES),
    ];
    expect(new Set(runs.map(([hash]) => hash)).size).toBe(1);
    expect(new Set(runs.map(([, collections]) => collections)).size).toBe(runs.length);
  });

  test('lets allocations change that run with Go’s own collector', async () => {
    expect((await observe(50, GO_OWN))[0]).not.toBe((await observe(0, GO_OWN))[0]);
  });

  test('runs finalizers when the program asks for a collection', async () => {
    expect((await ask('final', GARBAGE_BYTES)).answer).toBe('finalized');
  });
});
