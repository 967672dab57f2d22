import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { cliPage } from './cli-page.ts';
import { allCommands, wordsOf } from './commands.ts';

const COLUMNS = 80;

const HELPS = new Map(
  allCommands().map((each) => [
    wordsOf(each),
    each.configureOutput({ getOutHelpWidth: () => COLUMNS }).helpInformation(),
  ]),
);

test('an option that turns another one off comes right after it', () => {
  const pairs = [...HELPS].flatMap(([words, help]) => {
    const flags: string[] = help.match(/(?<=^ {2})--[\w-]+/gm) ?? [];
    return flags.flatMap((flag, at) => {
      const opposite = flags.indexOf(flag.replace('--', '--no-'));
      return opposite < 0 ? [] : { words, flag, distance: opposite - at };
    });
  });
  expect(pairs).toContainEqual({ words: 'labs test', flag: '--strict', distance: 1 });
  expect(pairs.filter(({ distance }) => distance !== 1)).toEqual([]);
});

test('the manual lists exactly the LABS_ variables that the source reads', () => {
  const read = readdirSync(packagePath('src'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .flatMap(
      (path) => readFileSync(packagePath('src', path), 'utf8').match(/(?<=env\.|'|const \{ )LABS_[A-Z_]+/g) ?? [],
    );
  expect(new Set(cliPage().match(/(?<=^\| `)LABS_[A-Z_]+/gm))).toEqual(new Set(read));
});
