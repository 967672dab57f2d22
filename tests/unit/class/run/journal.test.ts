import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HarnessBug } from '../../../../src/base/assert.ts';
import type { JournalRecord, UnitRecord, UnitRun } from '../../../../src/class/record/journal-record.ts';
import { Journal, readJournal } from '../../../../src/class/run/journal.ts';
import { EMPTY_RUN } from '../../../../src/runner/verdict/run-result.ts';
import { folderWith } from '../../../cli/labs.ts';
import { checkProperty } from '../../../property.ts';

function record(text: string): JournalRecord {
  return { type: 'begin', runId: text, specDigest: 'abc', at: '2026-10-01T00:00:00Z' };
}

const FAILURE: NonNullable<UnitRun['failure']> = {
  kind: 'crash',
  rule: null,
  property: 'p',
  statement: '',
  message: 'm',
  expected: '',
  actual: '',
  hint: '',
  atMs: 1.5,
  event: 3,
  stack: '',
  evidence: [],
};
const { durationMs, ...NO_RUN } = EMPTY_RUN;
const UNIT: UnitRecord = {
  type: 'unit',
  key: 'k',
  submissionDigest: 'd',
  testId: '2A/initial-election',
  seed: 1,
  isHeldOut: false,
  run: { ...NO_RUN, status: 'crashed', failure: FAILURE },
  durationMs,
};

/** The first line of a journal with any record, also one that could not be appended. */
function lineOf(value: unknown): string {
  const [prev, text] = ['0'.repeat(64), JSON.stringify(value)];
  const hash = createHash('sha256').update(`0\n${prev}\n${text}\n`).digest('hex');
  return `{"seq":0,"prev":"${prev}","hash":"${hash}","record":${text}}\n`;
}

/** Writes a journal of these records. */
async function written(texts: readonly string[]): Promise<string> {
  const path = join(folderWith({}), 'journal.jsonl');
  const { journal } = await Journal.open(path);
  await Promise.all(texts.map((text) => journal.append(record(text))));
  await journal.close();
  return path;
}

function errorOf(path: string): string {
  try {
    readJournal(path);
  } catch (error) {
    return (error as Error).message.replace(path, 'JOURNAL');
  }
  return 'sound';
}

describe('a journal', () => {
  it('gives back what was appended, in order, however many at once', async () => {
    const texts = Array.from({ length: 100 }, (_, i) => `run ${i} "\n\u2028 é`);
    const path = await written(texts);
    expect(readJournal(path).records).toEqual(texts.map(record));
  });

  it('has a record on the disk once it says so', async () => {
    const path = join(folderWith({}), 'journal.jsonl');
    const { journal } = await Journal.open(path);
    await journal.append(record('first'));
    expect(readJournal(path).records).toEqual([record('first')]);
    await journal.close();
  });

  it('goes on where it ended, and cuts off a torn last line', async () => {
    const path = await written(['a', 'b']);
    appendFileSync(path, '{"seq":2,"prev":"');
    expect(readJournal(path)).toMatchObject({ records: [record('a'), record('b')], tornBytes: 17 });
    const { journal, tornBytes } = await Journal.open(path);
    expect(tornBytes).toBe(17);
    await journal.append(record('c'));
    await journal.close();
    expect(readJournal(path)).toMatchObject({ records: [record('a'), record('b'), record('c')], tornBytes: 0 });
  });

  it('is refused when a line was changed, removed, moved, or put in', async () => {
    const path = await written(['a', 'b', 'c']);
    const lines = readFileSync(path, 'utf8').split('\n');
    const [a, b, c] = lines as [string, string, string];
    const forgeries = {
      changed: [a, b.replace('"b"', '"x"'), c],
      removed: [a, c],
      moved: [b, a, c],
      repeated: [a, a, b, c],
    };
    const told = Object.entries(forgeries).map(([name, forged]) => {
      writeFileSync(path, `${forged.join('\n')}\n`);
      return `${name}: ${errorOf(path)}`;
    });
    expect(told).toMatchInlineSnapshot(`
      [
        "changed: JOURNAL:2: this line breaks the journal’s hash chain",
        "removed: JOURNAL:2: this line breaks the journal’s hash chain",
        "moved: JOURNAL:1: this line breaks the journal’s hash chain",
        "repeated: JOURNAL:2: this line breaks the journal’s hash chain",
      ]
    `);
    writeFileSync(path, `${[a, b, c.replace('"c"', '"x"')].join('\n')}\n`);
    expect(errorOf(path)).toMatch(/^JOURNAL:3: /);
  });

  it('reads lines of megabytes, and holds their records only once, however often it is read', async () => {
    const path = join(folderWith({}), 'journal.jsonl');
    const written = [record('a'), record('ä'.repeat(1_500_000)), record('b')];
    const { journal } = await Journal.open(path);
    await Promise.all(written.map((each) => journal.append(each)));
    await journal.close();
    const [first, second] = [readJournal(path).records, readJournal(path).records];
    expect(first).toEqual(written);
    expect(second.map((each, place) => each === first[place])).toEqual([true, true, true]);
  });

  it('takes no record that its readers would refuse', async () => {
    const { journal } = await Journal.open(join(folderWith({}), 'journal.jsonl'));
    expect(() => journal.append({ ...record('a'), at: undefined } as unknown as JournalRecord)).toThrow(
      new HarnessBug('at: Invalid input: expected string, received undefined'),
    );
    expect(() => journal.append({ ...UNIT, run: { ...UNIT.run, virtualMs: Number.NaN } })).toThrow(HarnessBug);
    await journal.close();
  });

  it('names the line, and what to do, where another version of labs has written what this one cannot read', () => {
    const path = join(folderWith({}), 'journal.jsonl');
    writeFileSync(path, lineOf({ ...UNIT, run: { ...UNIT.run, status: 'delighted' } }));
    expect(() => readJournal(path)).toThrow(
      expect.objectContaining({
        message: expect.stringMatching(/journal.jsonl:1: labs cannot read this record: run.status: Invalid option/),
        hint: expect.stringContaining('another version of labs wrote it'),
      }),
    );
  });
});

checkProperty(
  'cut anywhere, a journal still holds every record before the cut, and nothing else',
  fc.property(fc.array(fc.string(), { minLength: 1, maxLength: 5 }), fc.nat(), async (texts, cut) => {
    const path = await written(texts);
    const bytes = readFileSync(path);
    const kept = bytes.subarray(0, cut % (bytes.length + 1));
    writeFileSync(path, kept);
    const lines = kept.toString('utf8').split('\n').length - 1;
    const { records, tornBytes, soundBytes } = readJournal(path);
    expect(records).toEqual(texts.slice(0, lines).map(record));
    expect(tornBytes + soundBytes).toBe(kept.length);
  }),
  30,
);
