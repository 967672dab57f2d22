import { expect, test } from 'vitest';
import { frame, recordsIn } from '../../../reference/systems/gfs/chunk.ts';
import { gfs } from '../../../src/lectures/compare/systems/gfs.ts';
import { datacenter } from '../../../src/lectures/compare/topology.ts';
import { onStage } from '../../../src/lectures/stage.ts';

test('a reader finds records between padding, remains of others, and text that looks like a record', () => {
  const looksLikeOne = `${frame('inner')} <3 4>`;
  const content = `${frame('a')}\0\0${frame('cut off').slice(0, 12)}${frame(looksLikeOne)}${frame('')}\0`;
  expect(recordsIn(content)).toEqual(['a', looksLikeOne, '']);
});

test('a file grows by chunks, and a full one ends with padding', async () => {
  const records = Array.from({ length: 10 }, (_, i) => `${i}`.padEnd(200, '.'));
  const { read, chunks } = await onStage(
    gfs,
    async (stage) => {
      const client = stage.clientAt('rack-1');
      for (const record of records) await stage.call(client, 'append', 'file', record);
      await stage.call(client, 'open', 'file');
      const read = await stage.call<string[]>(client, 'read', 'file');
      const handles = await Promise.all(
        stage.system.servers.slice(1).map((server) => stage.call<number[]>(server, 'handles')),
      );
      return { read, chunks: new Set(handles.flat()).size };
    },
    { topology: datacenter },
  );
  expect(read).toEqual(records);
  expect(chunks).toBe(3);
});
