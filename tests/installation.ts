import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { packagePath } from '../src/base/package-path.ts';
import { folderWith } from './cli/labs.ts';

/** The first line of a page that begins with these words. */
export function documented(start: string, page = 'README.md'): string {
  const line = readFileSync(packagePath(page), 'utf8')
    .split('\n')
    .find((text) => text.startsWith(start));
  expect(line, `${page} has no command '${start}'`).toBeDefined();
  return `${line}`;
}

/** A user's machine, on which `install` packs the archives into `home` and installs labs as the README says. */
export function installation(home = folderWith({})) {
  const prefix = folderWith({});
  const settings = { prefix, audit: 'false', fund: 'false', loglevel: 'error', prefer_offline: 'true', yes: 'false' };
  const env = {
    ...process.env,
    ...Object.fromEntries(Object.entries(settings).map(([name, value]) => [`npm_config_${name}`, value])),
    PATH: `${join(prefix, 'bin')}:${process.env.PATH}`,
    NO_COLOR: '1',
    GITHUB_ACTIONS: '',
  };

  /** Runs a line in the user's shell, and returns the exit code with all output. */
  function type(line: string, cwd = home, PATH = env.PATH): string {
    const tls = /^(npm|pnpm|yarn|bun) /.test(line) ? { NODE_EXTRA_CA_CERTS: process.env.NPM_EXTRA_CA_CERTS } : {};
    const options = { cwd, env: { ...env, ...tls, PATH }, encoding: 'utf8' } as const;
    const { status, stdout, stderr } = spawnSync('/bin/sh', ['-c', line], options);
    return `${status}: ${stdout}${stderr}`;
  }

  /** Runs a line that has to succeed, and returns its output. */
  function succeed(...command: Parameters<typeof type>): string {
    const result = type(...command);
    expect(result, command[0]).toMatch(/^0: /);
    return result.slice('0: '.length);
  }

  function install(): void {
    const packages = '--include-workspace-root --workspace labs-reference --ignore-scripts';
    succeed('npm run record', packagePath());
    succeed(`npm pack --pack-destination ${home} ${packages}`, packagePath());
    succeed(documented('npm install --global'));
  }

  return { prefix, installed: join(prefix, 'lib', 'node_modules', 'labs-6824'), env, type, succeed, install };
}
