import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { UNTIL_2024 } from '../../../reference/planted-bugs/student/index.ts';
import { filesBelow } from '../../../src/base/files-below.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { SourceFiles } from '../../../src/failures/own-code/source-files.ts';
import { shownCode } from '../../../src/failures/root-cause/shown-code.ts';
import { labs } from '../../cli/in-process.ts';
import { hasGo } from '../../go/has-go.ts';
import { explained } from '../../scenario/search/explained.ts';
import { planted } from './explain-bug.ts';

test.each([
  ['typescript', 102],
  ['go', 21],
  ['heartbeats', 29],
  ['event-loop', 28],
])('of the stored screens for %s, at least %i show a faulty line', (solution, least) => {
  const folder = packagePath('tests', 'fixtures', 'explanations', solution);
  const texts = filesBelow(folder).map((path) => readFileSync(join(folder, path), 'utf8'));
  expect(texts.filter((text) => /^shown: (?!none)/m.test(text)).length).toBeGreaterThanOrEqual(least);
});

test('of the stored screens for Raft in TypeScript, at least 36 show a faulty line', () => {
  const folder = packagePath('tests', 'fixtures', 'explanations', 'typescript');
  const texts = filesBelow(folder).flatMap((path) =>
    path.startsWith('r') ? readFileSync(join(folder, path), 'utf8') : [],
  );
  expect(texts.filter((text) => /^shown: (?!none)/m.test(text)).length).toBeGreaterThanOrEqual(36);
});

test.each([
  ['go/maybe-is-mine', 'nothing else assigns'],
  ['typescript/l04', 'nothing calls'],
])('the stored screen of %s does not say "%s" of code that is used', (name, claim) => {
  expect(readFileSync(packagePath('tests', 'fixtures', 'explanations', `${name}.txt`), 'utf8')).not.toContain(claim);
});

test('the values of a step after the mistake say so', async () => {
  const { scenario, patches } = labBug('R05');
  const full = await explained(scenario, [{ file: patches[0].file, from: patches[0].find, to: patches[0].replace }]);
  const [{ event, text }] = full.suspects;
  const valuesAt = () => [{ expression: text, value: '17' }];
  const withMistakeAt = (at: number) => {
    full.explanation.keyEvents.findLast(({ role }) => role === 'mistake').event = at;
    return full;
  };
  const textAt = (at: number) =>
    shownCode(full.failure, new SourceFiles(full.folder), withMistakeAt(at), { lines: 1, valuesAt }).guesses[0].values;
  expect(textAt(event)).toMatch(/^(?!later).* 17$/);
  expect(textAt(event - 1)).toBe(`later, in #${event}: ${textAt(event)}`);
});

test.skipIf(!hasGo())('the lines are the same from every folder of the hand-out', async () => {
  const { test: name, patches } = UNTIL_2024.find(({ id }) => id === 'vote-never-forgotten');
  const { folder } = planted({ solution: 'go', test: name, patches });
  const linesFrom = async (...path: string[]) => {
    const { stdout } = await labs(['explain', `${name}@1v9`, '--lines', '10'], { cwd: join(folder, ...path) });
    return stdout.match(/(?<=^ {2}\S*?)\w+\.go:\d+: .*/gm);
  };
  const lines = await linesFrom();
  expect(lines).toHaveLength(10);
  expect([await linesFrom('src', 'raft'), await linesFrom('src', 'mr')]).toEqual([lines, lines]);
});
