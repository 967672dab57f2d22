import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { keepHandout, readHandout } from '../../../../src/class/intake/staff-files.ts';
import { folderWith } from '../../../cli/labs.ts';

const HANDOUT = {
  'kv/client.go': 'package kv\n',
  'kv/server.go': 'package kv\n',
  'kv/test_common.go': 'package kv\n',
  'kv/kv_test.go': 'package kv\n\nconst settings = "../.settings/limits"\n',
};
const DOT_FILES = { '.env': '', '.settings/limits': '', 'kv/.expected': '', 'kv/.env': '', 'kv/.kv.go.swp': '' };
const studentFiles = ['kv/*.go'];

test('the suggested pattern lists files, and none that seems to belong to the tests', () => {
  expect(() => readHandout({ folder: folderWith(HANDOUT), studentFiles: undefined })).toThrow(
    expect.objectContaining({ hint: expect.stringContaining("--student-files 'kv/{client,server}.go'") }),
  );
});

test('a dot file stays if it lies beside tests or the code names it, unless it belongs to a tool or may be a secret', () => {
  const { files, dropped } = readHandout({ folder: folderWith({ ...HANDOUT, ...DOT_FILES }), studentFiles });
  expect([...files.keys()].filter((path) => !path.endsWith('.go'))).toEqual(['.settings/limits', 'kv/.expected']);
  expect(dropped).toEqual(['.env (a dot file that no test names)', 'kv/.env (a dot file that no test names)']);
});

test('empty folders stay in the copy of a handout', () => {
  const folder = folderWith({ ...HANDOUT, 'logs/.gitkeep': '' });
  mkdirSync(join(folder, 'testdata', 'out'), { recursive: true });
  const read = readHandout({ folder, studentFiles });
  expect([...read.files.keys()]).toEqual(expect.arrayContaining(['logs/.labs-keep', 'testdata/out/.labs-keep']));
  const code = folderWith({});
  keepHandout(read, code);
  expect(readHandout({ folder: join(code, read.digest), studentFiles })).toMatchObject({
    digest: read.digest,
    dropped: [],
  });
});
