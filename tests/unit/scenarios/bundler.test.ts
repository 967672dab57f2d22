import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadScenarioFiles } from '../../../src/plan/scenarios/load-files.ts';
import { folderWith } from '../../cli/labs.ts';

test('a scenario is bundled by the program that ESBUILD_BINARY_PATH names, and is not blamed if that fails', () => {
  const folder = folderWith({ 'own.scenario.ts': '' });
  writeFileSync(join(folder, 'esbuild'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
  vi.stubEnv('ESBUILD_BINARY_PATH', join(folder, 'esbuild'));
  onTestFinished(() => vi.unstubAllEnvs());
  expect(() => loadScenarioFiles([join(folder, 'own.scenario.ts')], folder, () => true)).toThrow(
    expect.objectContaining({ hint: expect.stringContaining('labs doctor') }),
  );
});
