import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { PAGES, stepsOf } from '../long/manual/steps.ts';
import { allCommands, wordsOf } from './commands.ts';

/** The values of `skip`, each with the reason why such a block does not run. */
const REASONS = {
  clone: 'needs a clone of the repository, or the reference solutions',
  installs: 'installs software on the machine',
  slow: 'takes minutes',
  yours: 'needs files, programs or servers that only the reader has',
};

const BLOCKS = PAGES.flatMap((page) =>
  stepsOf(readFileSync(packagePath(page), 'utf8')).flatMap((step) => (step.kind === 'sh' ? { page, ...step } : [])),
);
const COMMANDS = allCommands();

/** The command or the long options of a line that `labs` does not have. */
function unknownIn(line: string): string[] {
  const [, typed] = /(?:^|&& |node bin\/)(labs(?:\.js)? [^#|&]*)/.exec(line) ?? [];
  if (typed === undefined) return [];
  const words = `${typed.replace('.js', '')} `;
  const command = COMMANDS.slice(1).findLast((each) => words.startsWith(`${wordsOf(each)} `));
  if (command === undefined) return [typed];
  return (words.match(/(?<= )--[\w-]+/g) ?? []).filter(
    (flag) => !command.options.some(({ short, long }) => [short, long].includes(flag)),
  );
}

test('every sh block runs, or has a reason why not', () => {
  const unmarked = BLOCKS.filter(({ options }) => !('run' in options) && !Object.hasOwn(REASONS, options.skip));
  expect(unmarked.map(({ page, body }) => `${page}: ${body.split('\n', 1)}`)).toEqual([]);
});

test('a block that does not run names only commands and options that exist', () => {
  expect(['cd x && labs test 3B --sedes 5', 'labs tset 3B'].flatMap(unknownIn)).toEqual(['--sedes', 'labs tset 3B']);
  expect(
    BLOCKS.flatMap(({ page, body }) =>
      body
        .split('\n')
        .flatMap(unknownIn)
        .map((word) => `${page}: ${word}`),
    ),
  ).toEqual([]);
});
