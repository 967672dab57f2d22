import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadScenarioFiles } from '../../../src/round/plan/scenarios/load-files.ts';
import { folderWith } from '../../cli/labs.ts';

test.for([
  ['outside of', false],
  ['in', true],
])(
  '%s the sandbox, ESBUILD_BINARY_PATH names the bundler, and no scenario is blamed if that fails',
  ([, isSandboxed]) => {
    const folder = folderWith({ 'own.scenario.ts': '' });
    writeFileSync(join(folder, 'esbuild'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    vi.stubEnv('ESBUILD_BINARY_PATH', join(folder, 'esbuild'));
    onTestFinished(() => vi.unstubAllEnvs());
    expect(() =>
      loadScenarioFiles([join(folder, 'own.scenario.ts')], folder, () =>
        isSandboxed ? { folders: [folder] } : undefined,
      ),
    ).toThrow(expect.objectContaining({ hint: expect.stringContaining('labs doctor') }));
  },
);
