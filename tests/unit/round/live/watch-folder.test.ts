import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { watchFolder } from '../../../../src/round/live/watch-folder.ts';
import { folderWith } from '../../../cli/labs.ts';

test('only sources are watched, and a new one is noticed beside logs', async () => {
  const folder = folderWith({ 'raft.go': '', 'raft_test.go': '', 'store/n1.log': '', 'store/history.edn': '' });
  const saves = new EventTarget();
  const watcher = watchFolder([folder], (file) => saves.dispatchEvent(new Event(file)));
  try {
    await once(watcher, 'ready');
    expect(watcher.getWatched()).toMatchObject({
      [folder]: ['raft.go', 'raft_test.go', 'store'],
      [join(folder, 'store')]: [],
    });
    const added = join(folder, 'store', 'log.go');
    writeFileSync(added, '');
    await once(saves, added);
  } finally {
    await watcher.close();
  }
});
