import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EDITION } from '../../../src/base/edition.ts';
import { Corpus } from '../../../src/failures/fuzz/fuzz.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { parseToken } from '../../../src/runner/execution/token.ts';
import { folderWith } from '../../cli/labs.ts';

const COURSE = findCourse('2022');
const OLD = '{"run":"2A/swarm@1","signature":"a"}';
const fileWith = (text: string) => join(folderWith({ 'fuzz.jsonl': text }), 'fuzz.jsonl');

test.each([
  ['without versions', `${OLD}\n`],
  ['that Notepad saved', `\ufeff${OLD}`],
  ['with a torn last line', `${OLD}\n{"run":"2A/sw`],
])('a corpus %s grows, and opens again', (_, text) => {
  const path = fileWith(text);
  new Corpus(COURSE, path).add(parseToken(COURSE, '2A/swarm@2'), 'b');
  expect(readFileSync(path, 'utf8')).toBe(
    `${text.trimEnd()}\n{"version":1,"run":"2A/swarm@2v${EDITION}","signature":"b"}\n`,
  );
  expect(new Corpus(COURSE, path).entries.map(({ run }) => run)).toEqual(['2A/swarm@1', `2A/swarm@2v${EDITION}`]);
});

test('a corpus of a later format is not called damaged', () => {
  expect(() => new Corpus(COURSE, fileWith('{"version":2}\n'))).toThrow('is in version 2 of its file format');
});
