import { mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { onTestFinished, test } from 'vitest';
import { assertLinearizable, HistoryRecorder, type KvInput, type KvOutput, kvModel } from '../src/index.ts';

test('a store with a file for each key is linearizable', async () => {
  const folder = await mkdtemp(`${tmpdir()}/store-`);
  onTestFinished(() => rm(folder, { recursive: true }));
  const get = (key: string) => readFile(`${folder}/${key}`, 'utf8');
  const put = async (key: string, value: string) => {
    const temporary = `${folder}/${crypto.randomUUID()}`;
    await writeFile(temporary, value);
    await rename(temporary, `${folder}/${key}`);
  };

  const history = new HistoryRecorder<KvInput, KvOutput>();
  let time = 0;
  const runClient = async (client: number) => {
    for (let i = 0; i < 50; i++) {
      const value = `${client}.${i}`;
      const write = history.call(client, { op: 'put', key: 'k', value }, time++);
      await put('k', value);
      history.return(write, undefined, time++);
      const read = history.call(client, { op: 'get', key: 'k' }, time++);
      history.return(read, await get('k'), time++);
    }
  };
  await Promise.all([1, 2, 3, 4].map(runClient));

  assertLinearizable(kvModel, history.operations());
});
