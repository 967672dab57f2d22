import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { takePackages } from '../../../../src/class/intake/take-packages.ts';
import { folderWith } from '../../../cli/labs.ts';

/** The config of a course that has installed these versions. */
function offering(versions) {
  const installed = Object.entries(versions).map(([name, version]) => [`node_modules/${name}`, { version }]);
  const manifest = { dependencies: versions };
  const packages = folderWith({
    'package.json': JSON.stringify(manifest),
    'package-lock.json': JSON.stringify({ packages: { '': manifest, ...Object.fromEntries(installed) } }),
    ...Object.fromEntries(installed.map(([path, own]) => [`${path}/package.json`, JSON.stringify(own)])),
  });
  return { packages };
}

function afterChangeTo(versions, keepsResults) {
  const code = folderWith({});
  takePackages(offering({ word: '1.0.0' }), code, { keepsResults: false });
  const warnings = takePackages(offering(versions), code, { keepsResults });
  const versionOf = (name) => JSON.parse(readFileSync(join(code, 'node_modules', name, 'package.json'))).version;
  return { warnings, has: readdirSync(join(code, 'node_modules')).map((name) => `${name}@${versionOf(name)}`) };
}

test('a run with results gets an added package', () => {
  expect(afterChangeTo({ other: '3.0.0', word: '1.0.0' }, true)).toEqual({
    warnings: [],
    has: ['other@3.0.0', 'word@1.0.0'],
  });
});

test.each([{ word: '2.0.0' }, { other: '3.0.0' }])('a run with results keeps its packages after %j', (versions) => {
  expect(afterChangeTo(versions, true)).toEqual({
    warnings: [expect.stringContaining('the course has changed or removed word, so the run keeps its own')],
    has: ['word@1.0.0'],
  });
});

test('a run that keeps no result takes a new version', () => {
  expect(afterChangeTo({ word: '2.0.0' }, false)).toEqual({ warnings: [], has: ['word@2.0.0'] });
});
