import { randomUUID } from 'node:crypto';
import { appendFileSync, createReadStream } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { asJsonLine } from '../../base/json-line.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';

const LISTS = ['steps', 'messages', 'texts', 'stacks'] as const;
/** The JSON of a whole record would take twice as much memory as the record itself. */
const ENTRIES_PER_LINE = 100;

type Line = [name: (typeof LISTS)[number], entries: never[]] | [name: 'code', code: RunRecord['code']];

/** Moves the large parts of a record into a new file, so that a process can pass the record on without holding it. */
export function storeRecord(record: RunRecord, folder: string): RunRecord {
  if (record.restIn !== undefined) return record;
  const restIn = join(folder, `${randomUUID()}.jsonl`);
  const write = (name: Line[0], value: unknown) => appendFileSync(restIn, asJsonLine([name, value]));
  write('code', record.code);
  for (const name of LISTS)
    for (let from = 0; from < record[name].length; from += ENTRIES_PER_LINE)
      write(name, record[name].slice(from, from + ENTRIES_PER_LINE));
  return { ...record, steps: [], messages: [], texts: [], stacks: [], code: undefined, restIn };
}

/** The whole record, whether or not it has been stored. */
export async function loadRecord({ restIn, ...record }: RunRecord): Promise<RunRecord> {
  if (restIn === undefined) return record;
  const lists = { steps: [], messages: [], texts: [], stacks: [] };
  let code: RunRecord['code'];
  for await (const text of createInterface(createReadStream(restIn))) {
    const line = JSON.parse(text) as Line;
    if (line[0] === 'code') code = line[1] ?? undefined;
    else lists[line[0]].push(...line[1]);
  }
  return { ...record, ...lists, code };
}
