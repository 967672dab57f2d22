import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { picturesOf } from '../../../../src/class/workspaces/pictures-of.ts';
import { folderWith } from '../../../cli/labs.ts';

test.for([
  ['![A](a.svg "Title") and [large](figures/b.PNG#top)', ['a.svg', 'figures/b.PNG']],
  ['![A](<my figure.png>) ![B](my%20plot(1).png)', ['my figure.png', 'my plot(1).png']],
  ['![A][one]\n\n[one]: ../shared/a.jpg', ['../shared/a.jpg']],
  ['<img width="300" src="a.gif">', ['a.gif']],
  ['![A](https://example.org/a.png) ![B](/b.png) [tests](hidden.ts)', []],
  ['`![A](a.png)`\n```md\n![B](b.png)\n```', []],
])('the pictures of %j are %j', ([text, pictures]) => {
  const folder = folderWith({ 'page.md': text });
  expect(picturesOf(join(folder, 'page.md')).map((path) => relative(folder, path))).toEqual(pictures);
});
