import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { NEWEST_GO } from '../../../../src/languages/go/release/versions.ts';
import { folderWith } from '../../../cli/labs.ts';

/** A `go` that only answers `go env`, and pretends to switch to any release unless it is offline. */
const STAND_IN = `#!/bin/sh
echo "$GOTOOLCHAIN" >> "$HOME/asked"
case $GOTOOLCHAIN in
  local) version=$INSTALLED ;;
  *) [ -z "$OFFLINE" ] || { echo 'toolchain not available' >&2; exit 1; }; version=\${GOTOOLCHAIN%+*} ;;
esac
printf '%s\\n' "$version" "$HOME/root" "$HOME/cache" "$HOME/modules" off "$HOME/settings"
`;

const PROGRAM = `import { findToolchain } from '${pathToFileURL(packagePath('src/languages/go/build/toolchain.ts'))}';
console.log(findToolchain().version, process.env.GOTOOLCHAIN);`;

function choose(env: Record<string, string>, files: Record<string, string> = {}) {
  const HOME = folderWith(files);
  writeFileSync(join(HOME, 'go'), STAND_IN, { mode: 0o755 });
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', PROGRAM], {
    env: { HOME, PATH: HOME, INSTALLED: 'go1.99.0', ...env },
    encoding: 'utf8',
  });
  const [version, passedOn] = stdout.trim().split(' ');
  return { version, passedOn, stderr, asked: readFileSync(join(HOME, 'asked'), 'utf8').trim().split('\n').slice(1) };
}

const TESTED = `go${NEWEST_GO}`;

it.for<[Record<string, string>, string]>([
  [{}, TESTED],
  [{ INSTALLED: 'go1.99rc1', GOTOOLCHAIN: 'auto' }, TESTED],
  [{ INSTALLED: 'devel go1.99-8a3c5f1', GOTOOLCHAIN: 'local+auto' }, TESTED],
  [{ GOTOOLCHAIN: 'path' }, `${TESTED}+path`],
])('a newer Go is asked for the tested one, with a note: %j', ([env, asked]) => {
  const stderr = expect.stringMatching(/^note: labs is not tested with Go 1\.99.*GOTOOLCHAIN=local forbids this\n$/);
  expect(choose(env)).toEqual({ version: NEWEST_GO, passedOn: TESTED, stderr, asked: [asked] });
});

it.for<[Record<string, string>, Record<string, string>, string]>([
  [{ GOTOOLCHAIN: 'local' }, {}, '1.99.0'],
  [{}, { settings: 'GOTOOLCHAIN=local\n' }, '1.99.0'],
  [{}, { 'root/go.env': 'GOTOOLCHAIN=local\n' }, '1.99.0'],
  [{ GOTOOLCHAIN: 'go1.99.0+auto' }, {}, '1.99.0'],
  [{ INSTALLED: 'go1.27.99' }, {}, '1.27.99'],
])('no other Go is asked for if that is forbidden or needless: %j', ([env, files, version]) => {
  expect(choose(env, files)).toMatchObject({ version, stderr: '', asked: [] });
});

it('without the tested Go, labs says so and goes on, and its child processes do not ask again', () => {
  const stderr = expect.stringContaining(`warning: Go ${NEWEST_GO} is not available, so labs goes on with Go 1.99.0`);
  expect(choose({ OFFLINE: '1' })).toMatchObject({ version: '1.99.0', passedOn: 'local', stderr });
});
