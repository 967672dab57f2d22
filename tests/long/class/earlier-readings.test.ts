import { readdirSync, rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CollectOptions, collectClass } from '../../../src/class/intake/collect-class.ts';
import { takeFiles } from '../../../src/class/intake/take-files.ts';
import { findIsolation } from '../../../src/runner/execution/isolation.ts';
import { folderWith } from '../../cli/labs.ts';
import { commit, git } from '../../clones.ts';
import { writeFiles } from '../../hand-ins.ts';
import { useOwnCache } from '../../own-cache.ts';

const { sandbox } = findIsolation({ limits: { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 }, isStrict: false }).isolation;
/** No reader can start in this one, so whoever gets a digest has not been read. */
const BROKEN = { ...sandbox, libraries: ['/absent'] };
const raft = (name: string) => ({ 'raft.ts': `export function makeRaft() {} // ${name}\n` });

useOwnCache();

describe.skipIf(!sandbox.hasBubblewrap)('a class that is read again', () => {
  const home = folderWith({});
  const [folder, codeFolder] = [join(home, 'class'), join(home, 'code')];
  const usual = { paths: [folder], rosters: [], extensions: [], before: [], policy: null, entries: {}, codeFolder };
  const collect = async (options: Partial<CollectOptions> = {}) =>
    (await collectClass({ ...usual, sandbox, usesCache: true, ...options })).entries;
  const needingReader = async (options: Partial<CollectOptions> = {}) =>
    (await collect({ sandbox: BROKEN, ...options })).filter(({ digest }) => digest === '').map(({ id }) => id);

  test('needs a reader only for what has changed, or depends on other folders', async () => {
    writeFiles(folder, { 'ann/raft.ts': raft('ann')['raft.ts'], 'bo.zip': raft('bo') });
    utimesSync(join(folder, 'ann/raft.ts'), 0, 0);
    commit(join(folder, 'cy'), raft('cy'));
    commit(join(home, 'origin'), raft('di'));
    git(home, ['clone', '--shared', 'origin', 'class/di']);
    const first = await collect();
    expect(await collect()).toEqual(first);
    expect(await needingReader()).toEqual(['di']);

    const everybody = ['ann', 'bo', 'cy', 'di'];
    expect(await needingReader({ entries: { raft: 'other.ts' } })).toEqual(everybody);
    expect(await needingReader({ usesCache: false })).toEqual(everybody);

    writeFiles(folder, { 'ann/raft.ts': raft('nan')['raft.ts'], 'bo.zip': raft('ob') });
    utimesSync(join(folder, 'ann/raft.ts'), 0, 0);
    git(join(folder, 'cy'), ['commit', '--allow-empty', '-m', 'later']);
    expect(await needingReader()).toEqual(everybody);
    const changed = await collect();
    expect(changed).toEqual(await collect({ usesCache: false }));

    for (const digest of readdirSync(codeFolder)) rmSync(join(codeFolder, digest), { recursive: true });
    expect(await needingReader()).toEqual(everybody);
  });

  test('needs no reader for the uploads of a download that is unpacked anew', async () => {
    const download = {
      'kimjo_10234_998878_lab2.zip': raft('jo'),
      'leeann_10235_998880_raft.ts': raft('lee')['raft.ts'],
    };
    const paths = [join(writeFiles(folderWith({}), { 'submissions.zip': download }), 'submissions.zip')];
    const first = await collect({ paths });
    const again = await collectClass({ ...usual, paths, sandbox, usesCache: true }, (found, options, scratch) =>
      takeFiles(found, { ...options, sandbox: BROKEN }, scratch),
    );
    expect(first.map(({ digest }) => digest.length)).toEqual([64, 64]);
    expect(again.entries).toEqual(first);
  });
});
