import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, it } from 'vitest';
import { labsVersion } from '../../../src/base/labs-version.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { findSandbox } from '../../../src/base/sandbox/find-sandbox.ts';
import { folderWith } from '../../cli/labs.ts';
import { documented, installation } from '../../installation.ts';

const ARCHIVE = `labs-6824-${labsVersion()}.tgz`;
const NO_LEADER = /^1: .*no leader was elected.*\n0 passed, \d+ failed /s;
const hasSandbox = findSandbox().missing.length === 0;
const home = folderWith({});
const { installed, type, succeed, install } = installation(home);

beforeAll(() => {
  install();
  succeed(documented('labs init', 'docs/guide/typescript.md'));
  cpSync(join(home, 'my-labs'), join(home, 'submissions', 'student'), { recursive: true });
});

it.each(['pnpm@10', 'yarn@1', 'bun@1'])('installs with %s', (release) => {
  const [tools, project] = [folderWith({ 'package.json': '{}' }), folderWith({ 'package.json': '{}' })];
  succeed(`npm install --prefix . ${release}`, tools);
  const path = [tools, project].map((folder) => join(folder, 'node_modules', '.bin')).join(':');
  const inProject = (line: string) => succeed(line, project, `${path}:${process.env.PATH}`);
  inProject(`${release.replace(/@.*/, '')} add ${join(home, ARCHIVE)}`);
  expect(inProject(documented('labs demo'))).toMatch(/wrong result 10.*^auction\.ts:\d+.*│ +return /ms);
  expect(inProject('labs lecture 21/try-catch')).toContain('the other two are paid');
});

it('the last commit installs from a git address as the manual says, without a warning about its scripts', () => {
  const command = documented('npm install --global --allow-git', 'docs/install.md');
  const address = pathToFileURL(packagePath()).href;
  const output = succeed(`${command.replaceAll('ADDRESS', address)} --loglevel=warn`);
  expect(output).not.toMatch(/install-scripts.*labs-6824@/);
  expect(existsSync(join(installed, 'reference', 'labs'))).toBe(false);
  expect(JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8')).scripts).not.toHaveProperty('prepare');
  expect(type('labs test -run Initial', join(home, 'my-labs'))).toMatch(NO_LEADER);
  expect(succeed(documented('labs demo'))).toMatch(/wrong result 10.*^auction\.ts:\d+.*│ +return /ms);
  expect(succeed('labs lecture 10/dirty-read')).toContain('the tail says old');
  if (hasSandbox) expect(succeed(documented('labs grade').replace(/#.*/, '--out from-git'))).toContain('student');
});
