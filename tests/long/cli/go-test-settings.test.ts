import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { MACHINES } from '../../go/machines.ts';

const MODULE = 'module m\n\ngo 1.19\n';
const REQUIRES = `${MODULE}\nrequire example.com/lib v1.0.0\n`;
const REPLACES = `${REQUIRES}\nreplace example.com/lib => ../old\n`;
const WORKSPACE = 'go 1.19\n\nuse ./m\nuse ./new\n';

const library = (folder: string) => ({
  [`${folder}/go.mod`]: 'module example.com/lib\n\ngo 1.19\n',
  [`${folder}/lib.go`]: `package lib\n\nconst Name = "${folder.split('/')[0]}"\n`,
});

/** A module whose test prints the name of the code that it was built with. */
const FILES = {
  ...library('old'),
  ...library('new'),
  'm/go.mod': REPLACES,
  'm/name.go': 'package m\n\nimport "example.com/lib"\n\nvar name = lib.Name\n',
  'm/name_test.go': 'package m\n\nimport "testing"\n\nfunc TestName(t *testing.T) { t.Log("built with " + name) }\n',
};

const onlyWith = (constraint: string) => ({
  'm/further.go': `//go:build ${constraint}\n\npackage m\n\nfunc init() { name = "further" }\n`,
});

type Settings = (top: string) => Record<string, string>;
const savedSettings: Settings = (top) => ({ GOENV: join(top, 'env') });

/** The code with which `go test` and `labs go test` build the module, and the notes of the latter. */
async function builtWith(files: Record<string, string>, settings: Settings = () => ({})) {
  const top = folderWith({ ...FILES, ...files });
  const cwd = join(top, 'm');
  const env = { GOFLAGS: '', GOWORK: '', CGO_ENABLED: '', GOPROXY: 'off', ...settings(top) };
  const real = spawnSync('go', ['test', '-v', '-vet=off'], { cwd, env: { ...process.env, ...env }, encoding: 'utf8' });
  const { stdout, stderr } = await labs(['go', 'test', '-v', '-vet=off'], { cwd, env });
  const [go, ours] = [real.stdout, stdout].map((text) => /built with (\w+)/.exec(text)?.[1]);
  return { go, ours, notes: stderr.replace(/^note: compiling .*\n/gm, '') };
}

describe.skipIf(!hasGo())('labs go test builds the code that go test builds', () => {
  const VENDORED = {
    'm/vendor/example.com/lib/lib.go': 'package lib\n\nconst Name = "vendored"\n',
    'm/vendor/modules.txt': '# example.com/lib v1.0.0\n## explicit; go 1.19\nexample.com/lib\n',
    'm/go.mod': REQUIRES,
  };

  test.each<[string, string, Record<string, string>, Settings?]>([
    ['tags from go env -w', 'further', { ...onlyWith('extra'), env: 'GOFLAGS=-tags=extra\n' }, savedSettings],
    ['a workspace before a replace line', 'new', { 'go.work': WORKSPACE }],
    ['a vendor folder', 'vendored', VENDORED],
    ['a workspace before a vendor folder', 'new', { ...VENDORED, 'go.work': WORKSPACE }],
    ['the file that GOWORK names', 'new', { 'other.work': WORKSPACE }, (top) => ({ GOWORK: join(top, 'other.work') })],
    ['GOWORK=off', 'old', { 'go.work': WORKSPACE }, () => ({ GOWORK: 'off' })],
    [
      'a replace line for another version',
      'old',
      { 'm/go.mod': `${REPLACES}replace example.com/lib v0.9.0 => ../new\n` },
    ],
    ['CGO_ENABLED=0, where it changes no file', 'old', {}, () => ({ CGO_ENABLED: '0' })],
  ])('with %s', async (_, name, files, settings) => {
    expect(await builtWith(files, settings)).toEqual({ go: name, ours: name, notes: '' });
  });

  test.skipIf(!MACHINES.includes('native'))('or says that it ignores CGO_ENABLED', async () => {
    const { go, notes } = await builtWith({ ...onlyWith('!cgo'), env: 'CGO_ENABLED=0\n' }, savedSettings);
    expect(go).toBe('further');
    expect(notes).toContain('ignores CGO_ENABLED=0');
  });

  test.each([
    ['finds no module', { 'm/go.mod': `${REQUIRES}\nreplace example.com/lib v0.9.0 => ../old\n` }],
    ['refuses the workspace', { 'go.work': 'go 1.19\n\nuse ./new\n' }],
  ])('or says that Go %s', async (_, files) => {
    const { go, ours, notes } = await builtWith(files);
    expect([go, ours]).toEqual([undefined, 'old']);
    expect(notes).toMatch(/^note: labs .*Go says: /);
  });
});
