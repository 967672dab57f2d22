import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { HeardNotes } from '../../../../src/languages/go/native/heard-notes.ts';
import { KIND } from '../../../../src/languages/go/release/layouts/go-types.ts';

const text = (words: string) => [words.length, ...Buffer.from(words)];
const note = (kind: string, values: number[]) => [...text(kind), 1, 0, 0, ...values];
const KINDS = Object.values(KIND);
/** The number of each type is two more than its kind. */
const TYPES = KINDS.map((kind) => [
  ...[2 + kind, kind, 8, ...text('raft.Raft')],
  ...(kind === KIND.slice ? [KIND.pointer] : kind === KIND.struct ? [...text('me'), ...text('Term')] : []),
]);

function outputAfter(notes: number[][]) {
  const heard = new HeardNotes({ records: 'events', places: true });
  const sender = { name: undefined };
  const moment = { atMs: 1, trace: 0n, event: 1, process: 1, isSealed: false };
  const hear = (kind: string, bytes: Buffer) => heard.hear(sender, { ...moment, kind, bytes, text: String(bytes) });
  for (const type of TYPES) hear('type', Buffer.from(type));
  for (const each of notes) hear('note', Buffer.from(each));
  hear('print', Buffer.from('still running\n'));
  return heard.finish().record?.steps.at(-1)?.prints?.at(-1)?.text;
}

test.each([
  ['no bytes', []],
  ['a number without an end', Array(50).fill(255)],
  ['a text without an end', [100, 65]],
  ['an unknown type', note('call', [99])],
  ['billions of parts', note('call', [2 + KIND.slice, 0, 0, 255, 255, 255, 255, 127])],
  [
    'endless pointers',
    note(
      'watched',
      Array(100_000)
        .fill([2 + KIND.pointer, 1, 0, 1])
        .flat(),
    ),
  ],
])('after a note with %s, the output is still recorded', (_, bytes) => {
  expect(outputAfter([bytes])).toBe('still running');
});

test('values that do not fit their types or their notes are no error of ours', async () => {
  const values = (depth: number) =>
    fc
      .tuple(
        fc.constantFrom(...KINDS),
        fc.nat(127),
        fc.string({ maxLength: 9 }),
        depth === 0 ? fc.constant([]) : fc.array(values(depth - 1), { maxLength: 3 }),
      )
      .map(([kind, number, data, parts]) => [2 + kind, number, ...text(data), parts.length, ...parts.flat()]);
  const kinds = fc.constantFrom(
    ...'make return call handle offer sent connect outline watched reading gone'.split(' '),
  );
  const notes = fc.tuple(kinds, fc.array(values(3), { maxLength: 5 })).map(([kind, all]) => note(kind, all.flat()));
  await fc.assert(fc.property(fc.array(notes), (all) => outputAfter(all) === 'still running'));
});
