import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { create } from 'tar';
import { expect, test } from 'vitest';
import { ZipFile } from 'yazl';
import { filesBelow } from '../../../../src/base/files-below.ts';
import { readUpload } from '../../../../src/class/intake/read-upload.ts';
import { type HandoutLayout, layoutOf } from '../../../../src/class/intake/student-files.ts';
import { SIGNS } from '../../../../src/languages/find-submission.ts';
import { folderWith } from '../../../cli/labs.ts';

const CODE = { 'src/go.mod': 'module 6.824\n', 'src/raft/raft.go': 'package raft\n' };
const LARGE = 'x'.repeat(22_000_000);
const OLD_OUTPUT = { 'src/main/mr-tmp-1/mr-0-0.json': LARGE, 'src/main/mr-tmp-2/mr-out-0': LARGE };
const LAYOUT = layoutOf(new Map([['src/raft/raft.go', Buffer.from('package raft\n')]]), [
  'src/raft/*.go',
  'src/raft/*.txt',
]);

const FORMS = {
  folder: async (folder: string) => folder,
  async tar(folder: string) {
    const file = join(folderWith({}), 'code.tgz');
    await create({ cwd: folder, file, gzip: { level: 1 } }, ['.']);
    return file;
  },
  async zip(folder: string) {
    const [archive, file] = [new ZipFile(), join(folderWith({}), 'code.zip')];
    for (const path of filesBelow(folder)) archive.addFile(join(folder, path), path, { compress: false });
    archive.end();
    await pipeline(archive.outputStream, createWriteStream(file));
    return file;
  },
};

async function namesIn(path: string, layout?: HandoutLayout): Promise<string[]> {
  const { files } = await readUpload({ path, signs: SIGNS, layout }, join(folderWith({}), 'scratch'));
  return [...files.keys()];
}

test.each(Object.entries(FORMS))('a %s with 44 MB of old output is read without it', async (_, pack) => {
  const path = await pack(folderWith({ ...CODE, ...OLD_OUTPUT, 'src/raft/notes.txt': 'read by a test' }));
  expect(await namesIn(path)).toEqual(Object.keys(CODE));
  expect(await namesIn(path, LAYOUT)).toEqual(['src/raft/notes.txt', 'src/raft/raft.go']);
});

test('an upload within the limits keeps all of its files, and so its digest', async () => {
  expect(await namesIn(folderWith({ ...CODE, 'src/raft/debug.log': 'x' }))).toContain('src/raft/debug.log');
});

test('an archive with the code is found beside a large recording', async () => {
  const folder = folderWith({ 'demo.mp4': LARGE });
  await create({ cwd: folderWith(CODE), file: join(folder, 'code.tgz'), gzip: true }, ['src']);
  expect(await namesIn(folder)).toEqual(Object.keys(CODE));
});

test.each([
  ['sources', { 'src/raft/table.go': LARGE }],
  ['files that a source may embed', { 'src/raft/table.go': '//go:embed table.txt', 'src/raft/table.txt': LARGE }],
])('%s count towards the size', async (_, files) => {
  await expect(namesIn(folderWith({ ...CODE, ...files }))).rejects.toMatchObject({ code: 'huge-submission' });
});
