import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { installation } from '../../installation.ts';
import { expectCurrentOutput, stepsIn, TUTORIAL } from './follow-pages.ts';
import { isHandWritten, PAGES } from './steps.ts';

const machine = installation();
beforeAll(machine.install);

// The folder `other-pages` follows the rest of the manual.
expectCurrentOutput([TUTORIAL], machine);

test('every block of output is generated', () => {
  const blocks = PAGES.flatMap((page) =>
    stepsIn(page)
      .filter(isHandWritten)
      .map(({ body }) => `${page}: ${body.split('\n', 1)}`),
  );
  expect(blocks, 'see tests/long/manual/README.md').toEqual([]);
});

test('every picture is drawn by a page', () => {
  const drawn = PAGES.flatMap((page) =>
    stepsIn(page).flatMap(({ kind, body }) => (kind === 'picture:' ? join(dirname(page), body) : [])),
  );
  const files = readdirSync(join(machine.installed, 'docs'), { recursive: true, encoding: 'utf8' });
  expect(files.filter((file) => /\.(png|jpe?g|gif|svg)$/.test(file) && !drawn.includes(join('docs', file)))).toEqual(
    [],
  );
});

// tests/tidy checks the headings that links name.
test('every link leads to a file of the installed package', () => {
  expect(existsSync(join(machine.installed, 'docs', 'internals'))).toBe(false);
  const dead = PAGES.filter((page) => !page.startsWith('docs/internals/')).flatMap((page) =>
    stepsIn(page, machine.installed)
      .filter(({ kind }) => kind === 'prose' || kind === 'picture:')
      .flatMap(({ source }) => [...source.matchAll(/\]\((?!\w+:)([^)#\s]+)/g)])
      .filter(([, file]) => !existsSync(join(machine.installed, dirname(page), file)))
      .map(([, file]) => `${page}: ${file}`),
  );
  // The README is also the repository's first page, and sends contributors on.
  expect(dead).toEqual(['README.md', 'README.zh.md'].map((page) => `${page}: docs/internals/architecture.md`));
});
