import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Reporter } from 'vitest/node';

const runs = (program: string, ...args: string[]) => spawnSync(program, args).status === 0;
const isInstalled = (part: string) => existsSync(join(import.meta.dirname, part, 'node_modules'));

/** Tools that some long tests need, and how to tell that they are there. */
const TOOLS: Readonly<Record<string, () => boolean>> = {
  Go: () => runs('go', 'version'),
  'Chromium (CHROMIUM_PATH names it)': () => existsSync(process.env.CHROMIUM_PATH ?? '/usr/bin/chromium'),
  'Firefox (FIREFOX_PATH names it)': () => existsSync(process.env.FIREFOX_PATH ?? '/usr/bin/firefox-esr'),
  'bubblewrap that may make namespaces': () => runs('bwrap', '--unshare-all', '--ro-bind', '/', '/', 'true'),
  ...Object.fromEntries(['redis-server', 'make', 'zsh', 'fish'].map((name) => [name, () => runs(name, '--version')])),
  'the rights of root': () => process.getuid?.() === 0,
  'the Solidity compiler (npm ci --prefix tests/solc)': () => isInstalled('solc'),
};

/** Ends a run that has skipped tests with their files, and with the tools that this machine lacks. */
export const missingTools: Reporter = {
  onTestRunEnd(modules) {
    const files = modules
      .filter(({ children }) => [...children.allTests('skipped')].length > 0)
      .map(({ relativeModuleId }) => relativeModuleId);
    if (files.length === 0) return;
    const missing = Object.keys(TOOLS).filter((name) => !TOOLS[name]?.());
    if (missing.length === 0) return;
    console.log(`Tests were skipped in:\n  ${files.sort().join('\n  ')}`);
    console.log(`This machine lacks:\n  ${missing.join('\n  ')}`);
  },
};
