import { join } from 'node:path';
import { expect, test } from 'vitest';
import { editorLink, linked } from '../../../../src/round/live/problem.ts';
import { folderWith } from '../../../cli/labs.ts';

test('the place of a build error opens in the editor, whatever its file is called', () => {
  const folder = folderWith({ '存储 größe.ts': '', 'raft.ts': '' });
  const pieces = linked('存储 größe.ts:2:5: see raft.ts:1:2: here', { folder, editor: 'zed' });
  expect(pieces.flatMap(({ link }) => link ?? [])).toEqual([
    `${editorLink('zed', join(folder, '存储 größe.ts'))}:2:5`,
    `${editorLink('zed', join(folder, 'raft.ts'))}:1:2`,
  ]);
});
