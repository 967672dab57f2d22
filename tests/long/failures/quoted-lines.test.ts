import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { UNTIL_2024 } from '../../../reference/planted-bugs/student/index.ts';
import { filesBelow } from '../../../src/base/files-below.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { hasGo } from '../../go/has-go.ts';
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
