import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith } from '../../cli/labs.ts';

/**
 * Each installation prints its manager. For the call of npm that gets another manager, that is the package. A workspace lists
 * every folder that has no file `unlisted`.
 */
const STAND_INS = `
  npm() { if [[ $* = *--prefix* ]]; then echo "\${@: -1}"; else echo npm "\${@:6}"; fi; }
  pnpm() { if [ $1 = install ]; then echo pnpm "\${@:5}"; elif [ ! -f unlisted ]; then pwd -P; fi; }
  yarn() { if [ $1 = install ] && [[ -f yarn.lock || ! -f unlisted ]]; then echo yarn; else [ ! -f unlisted ]; fi; }`;

const declaring = (settings) => ({ 'package.json': JSON.stringify(settings) });
const PLAIN = declaring({});

it.each([
  ['nothing', {}, ''],
  ['only a package.json', PLAIN, 'npm'],
  ['pnpm’s lock file', { ...PLAIN, 'pnpm-lock.yaml': "lockfileVersion: '9.0'" }, 'pnpm@10 pnpm'],
  ['an older one', { ...PLAIN, 'pnpm-lock.yaml': "lockfileVersion: '6.0'" }, 'pnpm@8 pnpm'],
  ['pnpm’s workspaces', { ...PLAIN, 'pnpm-workspace.yaml': '' }, 'pnpm@10 pnpm'],
  ['the lock file of Yarn 1', { ...PLAIN, 'yarn.lock': '# yarn lockfile v1' }, 'yarn@1 yarn'],
  ['that of Yarn 4', { ...PLAIN, 'yarn.lock': '__metadata:' }, '@yarnpkg/cli-dist@4 yarn'],
  ['the lock files of npm and Yarn', { ...PLAIN, 'yarn.lock': '', 'package-lock.json': '' }, 'npm'],
  [
    'a declared manager and a stray lock file',
    { ...declaring({ packageManager: 'pnpm@9.1.0+sha512.ab' }), 'package-lock.json': '' },
    'pnpm@9.1.0 pnpm',
  ],
  ['a declared Yarn', declaring({ packageManager: 'yarn@4.5.0' }), '@yarnpkg/cli-dist@4.5.0 yarn'],
  ['devEngines', declaring({ devEngines: { packageManager: { name: 'pnpm', version: '^9' } } }), 'pnpm@9 pnpm'],
  ['an address instead of a version', declaring({ packageManager: 'yarn@https://example.com/a.js' }), 'yarn@1 yarn'],
  ['a workspace’s root above it', { ...PLAIN, '../package.json': '{}', '../pnpm-lock.yaml': '' }, 'pnpm@10 pnpm'],
  [
    'a workspace of pnpm above it that does not list it',
    { ...PLAIN, unlisted: '', '../pnpm-workspace.yaml': '' },
    'pnpm@10 pnpm --ignore-workspace',
  ],
  ['such a workspace of Yarn', { ...PLAIN, unlisted: '', '../yarn.lock': '__metadata:' }, '@yarnpkg/cli-dist@4 yarn'],
  [
    'the archive of labs among its packages',
    declaring({ devDependencies: { 'labs-6824': 'file:.labs/labs.tgz' } }),
    'npm ./.labs/labs.tgz',
  ],
  ['its package above it', { '../package.json': '{}', '../yarn.lock': '' }, 'yarn@1 yarn'],
  ['Go, below a package', { 'src/go.mod': '', '../package.json': '{}' }, ''],
])('the workflow chooses the package manager for a folder with %s', (_, files, calls) => {
  const named = Object.entries({ ...files, README: '', '../.git/HEAD': '' }).map(([name, text]) => [
    `code/${name}`,
    text,
  ]);
  const output = execFileSync('bash', ['-c', `${STAND_INS}\n. "$0"`, packagePath('templates', 'install-packages.sh')], {
    cwd: join(folderWith(Object.fromEntries(named)), 'code'),
    encoding: 'utf8',
  });
  expect(output.trim().replaceAll('\n', ' ')).toBe(calls);
});

it.each([
  ['yarn.lock', 'sha1', 'hex', (sum) => `resolved "file:.labs/labs.tgz#${sum}"\nresolved "other.tgz#0a"\n`],
  ['pnpm-lock.yaml', 'sha512', 'base64', (sum) => `{integrity: sha512-${sum}, tarball: file:.labs/labs.tgz}\n`],
])('%s has the checksum of an upgraded archive, but only during the installation', (name, hash, encoding, lockWith) => {
  const cwd = folderWith({ ...PLAIN, '.git/HEAD': '', '.labs/labs.tgz': 'new', [name]: lockWith('0a') });
  const standIns = `npm() { :; }; yarn() { cat ${name}; }; pnpm() { if [ $1 = install ]; then yarn; fi; }`;
  const script = packagePath('templates', 'install-packages.sh');
  const seen = execFileSync('bash', ['-c', `${standIns}\n. "$0"`, script], { cwd, encoding: 'utf8' });
  expect(seen).toBe(lockWith(createHash(hash).update('new').digest(encoding)));
  expect(readFileSync(join(cwd, name), 'utf8')).toBe(lockWith('0a'));
});
