import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findToolchain } from '../../../src/languages/go/build/toolchain.ts';
import { minorVersion } from '../../../src/languages/go/release/versions.ts';
import { folderWith, labs } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

/** Reads that the compiler removes even so: of `x = x`, in a condition that is always false, and of an unused receiver. */
const WITHOUT_EFFECT = ['TestRaceIntptrRW', 'TestRaceAnd', 'TestRaceMethodThunk'];
/** The other side of this race is in the package `time`, whose own variables the detector does not watch. */
const IN_LIBRARY = ['TestRaceIssue82771'];

const USE = 'package race_test\n\n//go:noinline\nfunc use[T any](T) {}\n';

/** Most tests throw the value that they read away. Under `-race` the compiler keeps such a read, and here it does not. */
function withEffects(source: string): string {
  return source.replaceAll(/^func Test.*?^\}/gms, (test) =>
    test
      .replaceAll(/(?<=^\t+|\{ )_ = (.*?)(?=( \/\/.*| \})?$)/gm, 'use($1)')
      .replaceAll(/(?<=^\t+)_, _ = (.*)$/gm, '{ first, second := $1; use(first); use(second) }')
      .replaceAll(/^(\t+)if .* \{(?=\n\1\}$)/gm, '$& use(0)'),
  );
}

/** Only Go's own packages may import `internal/synctest`, and only a build with `-race` has `RaceDisable`. */
function withPublicFunctions(source: string): string {
  return source
    .replace('"internal/synctest"', '"testing/synctest"')
    .replaceAll('synctest.Run(func() {', 'synctest.Test(t, func(*testing.T) {')
    .replaceAll('runtime.RaceDisable()', '');
}

test.skipIf(!hasGo())('the detector agrees with the test suite of Go’s own, in the installed toolchain', async () => {
  const { root, version } = findToolchain();
  const suite = join(root, 'src', 'runtime', 'race', 'testdata');
  const files = readdirSync(suite)
    .filter((name) => !name.startsWith('cgo'))
    .map((name) => [name, withEffects(withPublicFunctions(readFileSync(join(suite, name), 'utf8')))]);
  const module = `module suite\n\ngo 1.${minorVersion(version)}\n`;
  const cwd = folderWith({ ...Object.fromEntries(files), 'go.mod': module, 'use_test.go': USE });
  const { stdout, stderr } = await labs(['go', 'test', '-machine=wasm', '-race', '-json', '-jobs', '1'], { cwd });
  const events: { Action: string; Test?: string; Output?: string }[] = stdout
    .split('\n')
    .flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));
  const named = (action: string) => events.flatMap(({ Action, Test }) => (Action === action && Test ? [Test] : []));
  const racy = new Set(events.flatMap(({ Test, Output }) => (Output?.includes('DATA RACE') ? [Test] : [])));
  expect(racy.size, stderr).toBeGreaterThan(200);
  expect([...racy].filter((name) => !name?.startsWith('TestRace'))).toEqual([]);
  expect(named('fail').filter((name) => !racy.has(name))).toEqual([]);
  expect(named('pass').filter((name) => name.startsWith('TestRace'))).toEqual([...IN_LIBRARY, ...WITHOUT_EFFECT]);
});
