import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { hasChromium } from '../chromium.ts';

const hasGo = spawnSync('go', ['version']).status === 0;

test.skipIf(!hasChromium('the pictures of the manual')).each(['run', 'tutorial', ...(hasGo ? ['ui'] : [])])(
  'the picture "%s" shows the text of today’s page',
  (name) => {
    const { status, stderr } = spawnSync(process.execPath, ['scripts/draw-readme.mjs', '--check', name], {
      cwd: packagePath(),
      encoding: 'utf8',
    });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  },
  600_000,
);
