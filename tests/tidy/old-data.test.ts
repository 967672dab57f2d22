import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../src/base/files-below.ts';
import { digestOf } from '../../src/runner/submission/cache.ts';
import { OLD_DATA } from '../old-data.ts';

test('the fixture of a release never changes', () => {
  const rows = readdirSync(OLD_DATA).map((commit) => {
    const files = filesBelow(OLD_DATA, commit).flatMap((path) => [path, readFileSync(join(OLD_DATA, path))]);
    return `${commit}: ${digestOf(...files)}`;
  });
  expect(rows.sort()).toMatchInlineSnapshot(`
    [
      "2ed78fb8: 1c3f9ad933a284fb549b403bc62acb5b",
      "382a837b: f5233d4d20d8f66c04be473cfaeb81e9",
      "3e33f034: 6f6878a7b6b304054b8d71df805367de",
      "40df7da: 25a05ce7d6feeef2a26d9472721960da",
      "4d8786f9: aa2bd24c26a6dbfe5f97a079bfb6c79b",
      "691d7c12: 712c3ead4d1f4233fc6e88a6402b728d",
      "7b4447eb: 7c2a1d0c83955afcc919f48f3cd62ea5",
      "8ab10a49: 935b175883a078ae6a62f74a307609fc",
      "9250cc62: bbe8d47ee30faeecc5afe4f2b6d1407c",
      "96e7d113: 66f89e5cb731ef87950e1d0589535be5",
      "9ea96489: a79c4aac9cdfa5b8275df050805a15c8",
      "a34cba43: 0f34c696e32bd8438ccf9a6bc85cc806",
      "a9a61dd5: b87dfc366e9636f8186e6d51bea894b3",
      "ac786471: 15667b8445de3a87a7b6458148dffc3a",
      "b78110e4: 64c31cf510e04e7742e4fc4e081eeede",
      "d1f1fd21: 096fa0bbdbaeab340e294dd72de11ceb",
      "ef122b86: 104667ee22b99fa7cf5149b67b0eea58",
      "fcf94cb7: a2d9369f2115d4348eed116772432136",
      "ff4e6b4: ce96a209c16be66c81c7b4af5a3d4606",
      "ff676368: 7bfad6bc57029931e0433278c6d3a7f7",
    ]
  `);
});
