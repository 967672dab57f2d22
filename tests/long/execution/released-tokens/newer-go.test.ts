import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { digestOf } from '../../../../src/submission/cache.ts';
import { NETWORK_PATCHES, TEST_PATCHES, withTestPatches } from '../../../../src/submission/go/go-test/test-patches.ts';
import { nativeLibrary } from '../../../../src/submission/go/native/native-library.ts';
import { patchedLibrary } from '../../../../src/submission/go/patches/patched-library.ts';
import { findToolchain } from '../../../../src/submission/go/toolchain.ts';
import { labs } from '../../../cli/in-process.ts';
import { oldFolders } from '../../../old-data.ts';
import { expectSameRuns, installedGo } from './replays.ts';

const folderAt = oldFolders();

expectSameRuns('newer-go', folderAt);

test.for([
  ['0.6.0', '7b4447eb', ' -edition 6'],
  ['0.7.0', '9250cc62', ''],
  ['0.8.0', 'a34cba43', ''],
  ['0.9.0', 'b78110e4', ''],
])(
  'a replay line of labs go test prints the ports, ids and times of %s with Go 1.26.8',
  async ([, commit, added], { skip }) => {
    skip(installedGo !== '1.26.8', 'needs exactly Go 1.26.8');
    const cwd = folderAt(`${commit}/processes`);
    const printed = readFileSync(join(cwd, 'go-test.txt'), 'utf8');
    const [, line] = /replay: labs (.*)/.exec(printed);
    const { stdout, stderr } = await labs(line.replaceAll("'", '').split(' '), { cwd });
    expect(stdout, stderr).toBe(printed.replace(line, () => line + added));
  },
);

test('labs go test prints the orders, numbers and times of 0.5.0 with Go 1.26.8', async ({ skip }) => {
  skip(installedGo !== '1.26.8', 'needs exactly Go 1.26.8');
  const cwd = folderAt('fcf94cb7/processes');
  const { stdout, stderr } = await labs(
    'go test -machine wasm -edition 5 ./counter -v -run Chance -seed 2 -count 2 -jobs 1'.split(' '),
    {
      cwd,
    },
  );
  const withoutTally = (text: string) => text.replaceAll(/^labs: .* failed in 0 of \d runs\n/gm, '');
  expect(withoutTally(stdout), stderr).toBe(withoutTally(readFileSync(join(cwd, 'go-test.txt'), 'utf8')));
});

// The list of an edition has no patches, since they are TypeScript.
test.for([
  [4, 'the labs', 'ea3d3477dab2f405a9843dde8b60ecdb', []],
  [5, 'the labs', '132517021acad3a331333b0b77e33076', []],
  [5, 'labs with sockets', 'f6ea78e78f6429a87d4951c50a2d5a21', NETWORK_PATCHES],
  [5, 'the course’s tests', '5506ac535a7b2739d46984557046812c', TEST_PATCHES],
  [8, 'the labs', '6c9b43e423a6338fe6b117d66bff8c21', []],
  [8, 'labs with sockets', '010865e55cf65c3aacef2983bee71aad', NETWORK_PATCHES],
  [8, 'the course’s tests', '9c96277be577bd9bfafc5d9220f8d7fb', TEST_PATCHES],
  [9, 'the labs', '6c9b43e423a6338fe6b117d66bff8c21', []],
  [9, 'labs with sockets', '010865e55cf65c3aacef2983bee71aad', NETWORK_PATCHES],
  [9, 'the course’s tests', '9c96277be577bd9bfafc5d9220f8d7fb', TEST_PATCHES],
  [10, 'the labs', '6c9b43e423a6338fe6b117d66bff8c21', []],
  [10, 'labs with sockets', '010865e55cf65c3aacef2983bee71aad', NETWORK_PATCHES],
  [10, 'the course’s tests', '9c96277be577bd9bfafc5d9220f8d7fb', TEST_PATCHES],
  [11, 'the labs', '6c9b43e423a6338fe6b117d66bff8c21', []],
  [11, 'labs with sockets', '010865e55cf65c3aacef2983bee71aad', NETWORK_PATCHES],
  [11, 'the course’s tests', '9c96277be577bd9bfafc5d9220f8d7fb', TEST_PATCHES],
] as const)('edition %i patches Go 1.26.8 for %s as its release did', ([edition, , digest, further], { skip }) => {
  skip(installedGo !== '1.26.8', 'needs exactly Go 1.26.8');
  const toolchain = findToolchain(edition);
  const library = withTestPatches(toolchain, patchedLibrary(toolchain, true), further);
  expect(digestOf(...Object.values(library).sort())).toBe(digest);
});

test.for([
  [6, 'without', '0179108d93f737c8292b933e88dbdf0b'],
  [6, 'with', '723bb50993676ae5afaa5e6792a246da'],
  [7, 'without', '39be992e2cee09284e328f821471a2a8'],
  [7, 'with', '56dd32f46b57677a9e4948c8422e7a48'],
  [8, 'without', '4488955ba090c411cd1198f69d81c90c'],
  [8, 'with', '3e69c1d25a9c8fc94a917e5bc5036105'],
  [9, 'without', 'ad5e869426733cf7505e4a60b4bb627e'],
  [9, 'with', 'd52d0c4b7b0ed715340f223285aac77a'],
  [10, 'without', 'ad5e869426733cf7505e4a60b4bb627e'],
  [10, 'with', 'd52d0c4b7b0ed715340f223285aac77a'],
] as const)(
  'edition %i patches Go 1.26.8 %s the race detector as its release did',
  ([edition, race, digest], { skip }) => {
    skip(installedGo !== '1.26.8' || process.arch !== 'x64', 'needs exactly Go 1.26.8 for amd64');
    expect(digestOf(...Object.values(nativeLibrary(findToolchain(edition), race === 'with')).sort())).toBe(digest);
  },
);
