import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { temporaryFolder } from '../../../../src/base/temporary-folder.ts';

const CHECKED_IN = packagePath('reference', 'systems', 'ethereum', 'contracts', 'compiled.json');

const parsed = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'));

describe.skipIf(!existsSync(packagePath('tests', 'solc', 'node_modules')))(
  'the Solidity compiler (skipped without `npm ci --prefix tests/solc`)',
  () => {
    test('makes of the contracts what is checked in: `npm run contracts` writes it', () => {
      const compiled = join(temporaryFolder('contracts'), 'compiled.json');
      execFileSync(process.execPath, [packagePath('scripts', 'compile-contracts.mjs'), compiled]);
      expect(parsed(compiled)).toEqual(parsed(CHECKED_IN));
    });
  },
);
