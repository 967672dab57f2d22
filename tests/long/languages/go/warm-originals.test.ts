import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { Originals } from '../../../../src/languages/go/build/go-test/originals.ts';
import { GO_SOURCE_RULES } from '../../../../src/languages/go/build/source-files.ts';
import { OriginalRunner } from '../../../../src/languages/go/go-test/original-runner.ts';
import { IdleWorkers, type WorkerSource } from '../../../../src/runner/execution/idle-workers.ts';
import { codeDigest } from '../../../../src/runner/submission/cached-build.ts';
import { Snapshot } from '../../../../src/runner/submission/snapshot.ts';
import { folderWith, labs } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';

const TESTS = `package it
import ("os"; "os/exec"; "strings"; "testing"; "time")
func TestSleeps(t *testing.T) { for i := 0; i < 3000; i++ { time.Sleep(time.Millisecond) } }
func start(t *testing.T, bytes int) {
	if err := exec.Command(os.Args[0], "-test.run=None", strings.Repeat("x", bytes)).Run(); err != nil { t.Fatal(err) }
}
func TestShortArgument(t *testing.T) { start(t, 7000) }
func TestLongArgument(t *testing.T) { start(t, 120000) }
`;

describe.skipIf(!hasGo())('a handout’s own test', () => {
  const idle = new IdleWorkers(1);
  let top = '';
  let originals: Originals;
  const build = () =>
    Originals.build({ top, folder: '.', looks: true, defersHooks: true, snapshot: new Snapshot(top, GO_SOURCE_RULES) });
  beforeAll(async () => {
    top = folderWith({ 'go.mod': 'module it\n', 'it_test.go': TESTS });
    originals = await build();
  });
  afterAll(() => idle.close());

  async function run(name: string, workers: WorkerSource = idle, tests = originals) {
    const runner = new OriginalRunner({ limits: { memoryMb: 1_024, cpuS: 600 }, workers });
    const { status, digest } = await runner.run(tests, { name, seed: 1 }).finally(() => runner.close());
    return { status, digest };
  }

  test('has the same run in a borrowed worker, in a used one, and after a borrowed one has died', async () => {
    const take = vi.spyOn(idle, 'take');
    const closed = new IdleWorkers(1);
    closed.close();
    const first = await run('TestSleeps');
    expect(first.status).toBe('passed');
    expect([await run('TestSleeps'), await run('TestSleeps', closed)]).toEqual([first, first]);
    expect(take).toHaveBeenCalledTimes(2);
  });

  test('has no verdict if the arguments of a process would overwrite its data', async () => {
    expect((await run('TestShortArgument')).status).toBe('passed');
    expect((await run('TestLongArgument')).status).toBe('inconclusive');
  });

  test('gets its hooks on request, for the code that was built', async () => {
    const [withHooks, outdated] = [await originals.withHooks(), await build()];
    expect(withHooks.codePath).not.toBe(originals.codePath);
    expect(await run('TestSleeps', idle, withHooks)).toEqual(await run('TestSleeps'));
    appendFileSync(join(top, 'it_test.go'), '\nfunc init() { time.Sleep(time.Second) }\n');
    expect(codeDigest((await outdated.withHooks()).codePath)).toBe(codeDigest(withHooks.codePath));
  });

  test('leaves a CPU profile with LABS_PROFILE', async () => {
    const folder = folderWith({});
    await labs(['go', 'test', '-machine=wasm', '-vet=off', '-run', 'Sleeps', '-jobs', '1'], {
      cwd: top,
      env: { LABS_PROFILE: folder },
    });
    const profiles = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
    expect(profiles.join()).toContain('"functionName":"#deliver"');
  });
});
