import { join } from 'node:path';
import { expect, test } from 'vitest';
import { installCommand, parseAddress } from '../../../../src/class/queue/connect.ts';
import { folderWith } from '../../../cli/labs.ts';

test.each(['se/cret', 'se@cret', 'se%cret', 'se#c?r:et', '12/34', 'sé cret'])(
  'the password %s is read, and not shown',
  (password) => {
    for (const written of [password, encodeURIComponent(password)]) {
      const { url, shown } = parseAddress(`rediss://ann:${written}@127.0.0.1:6380/2`);
      expect([url, shown]).toEqual([
        `rediss://ann:${encodeURIComponent(password)}@127.0.0.1:6380/2`,
        'rediss://ann:…@127.0.0.1:6380/2',
      ]);
    }
  },
);

test.each([
  ['redis://secret@127.0.0.1', 'redis://…@127.0.0.1'],
  ['redis://127.0.0.1:6379?password=se@cret', 'redis://127.0.0.1:6379'],
  ['redis://[::1]', 'redis://[::1]'],
  ['redis://[::1]:6379', 'redis://[::1]:6379'],
])('%s is shown as %s', (text, shown) => {
  expect(parseAddress(text).shown).toBe(shown);
});

test.each([
  ['reddis://:se/cret@127.0.0.1', 'reddis://:…@127.0.0.1'],
  ['ann:secret@127.0.0.1', 'ann:…@127.0.0.1'],
  ['redis://ann:se:c/ret', 'redis://ann:…'],
])('%s is refused as %s', (text, shown) => {
  expect(() => parseAddress(text)).toThrow(`but got '${shown}'`);
});

test('the packages of the queue are installed where this copy of labs finds them', () => {
  const folder = folderWith({ 'project/package.json': '{}' });
  const places = [
    'lib/node_modules/labs',
    'project/node_modules/labs',
    'project',
    'pnpm/global/5/.pnpm/labs/node_modules/labs',
  ];
  expect(places.map((place) => installCommand(join(folder, place)).replace(folder, 'DIR'))).toEqual([
    'npm install --global --prefix DIR bullmq@6 ioredis@6',
    'npm install --prefix DIR/project bullmq@6 ioredis@6',
    'npm install --prefix DIR/project bullmq@6 ioredis@6',
    'pnpm add --global bullmq@6 ioredis@6',
  ]);
});
