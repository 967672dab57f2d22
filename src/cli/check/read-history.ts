import { createReadStream, existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { decoderFor } from '../../base/decode-text.ts';
import { LabsError } from '../../base/errors.ts';
import { INPUT_BYTES_MAX } from '../../base/read-input.ts';
import { showNumber } from '../../base/show-number.ts';
import { suggest } from '../../base/suggest.ts';
import { looksLikeJepsen } from '../../checker/files/jepsen-events.ts';

const CHUNK_BYTES = 2 ** 20;
const BYTES_MAX = INPUT_BYTES_MAX.history;

/** The known formats of files. A format may be fixed to the history of one kind of object. */
export const FORMATS = {
  jsonl: { title: 'one JSON object per line (docs/reference/check.md)', object: undefined },
  porcupine: { title: 'the key/value histories of Porcupine', object: 'kv' },
  jepsen: { title: 'the logs of Jepsen’s etcd test', object: 'cas-register' },
  edn: { title: 'the histories of Jepsen, Maelstrom, Knossos and Elle: EDN, JSON, text or log', object: undefined },
} as const;

export type FormatName = keyof typeof FORMATS;

export interface OpenedFile {
  readonly name: string;
  readonly format: FormatName;
  /** The first part of the file's text. */
  readonly start: string;
  /** The file's whole text, including the part from which the format was recognized. */
  readonly chunks: AsyncIterable<string>;
}

/** Opens a file, and recognizes its format if none is given. */
export async function openHistory(path: string, format: string | undefined): Promise<OpenedFile> {
  if (format !== undefined && !(format in FORMATS)) {
    throw new LabsError('unknown-format', `there is no history format '${format}'`, {
      hint: suggest(format, Object.keys(FORMATS)),
    });
  }
  const file = historyAt(path);
  const name = file === '-' ? 'standard input' : file;
  const chunks = chunksOf(file, name);
  const first = await chunks.next();
  const start = first.done ? '' : first.value;
  if (start.trim() === '' && start.length < CHUNK_BYTES) {
    throw new LabsError('empty-history', `${name} is empty`, { hint: 'a history has at least one operation' });
  }
  const found = (format as FormatName | undefined) ?? detect(start, name);
  return { name, format: found, start, chunks: resumed(start, chunks) };
}

/** The history that people mean by the folder of a test of Jepsen or Maelstrom, or by its results. */
function historyAt(path: string): string {
  const isResult = ['results.edn', 'test.jepsen', 'test.fressian'].includes(basename(path));
  const folder = isResult ? dirname(path) : path;
  const places = ['.', 'latest'].flatMap((below) =>
    ['history.edn', 'history.txt'].map((name) => join(folder, below, name)),
  );
  const found = places.find(existsSync);
  if (found !== undefined || !isResult) return found ?? path;
  throw new LabsError('unreadable-file', `there is no history.edn beside ${path}`, {
    hint: 'labs reads history.edn, history.txt or jepsen.log, which Jepsen writes into the folder of each test',
  });
}

async function* resumed(start: string, rest: AsyncIterable<string>): AsyncGenerator<string> {
  yield start;
  yield* rest;
}

/** The size of the history at a path. It is infinite for a pipe, and 0 if there is no history. */
export function bytesAt(path: string): number {
  if (path === '-') return Number.POSITIVE_INFINITY;
  try {
    const stats = statSync(historyAt(path));
    return stats.isFile() || stats.isDirectory() ? stats.size : Number.POSITIVE_INFINITY;
  } catch {
    return 0;
  }
}

/** The text of a file in pieces. The first is long enough to tell the format, however slowly a pipe delivers it. */
async function* chunksOf(file: string, name: string): AsyncGenerator<string> {
  const size = bytesAt(file);
  if (size > BYTES_MAX && Number.isFinite(size)) throw tooLarge(`${name} has ${showNumber(size)} bytes`);
  const stream = file === '-' ? process.stdin : createReadStream(file, { highWaterMark: CHUNK_BYTES });
  let decoder: ReturnType<typeof decoderFor> | undefined;
  let bytes = 0;
  let text = '';
  try {
    for await (const chunk of stream) {
      bytes += chunk.length;
      if (bytes > BYTES_MAX) break;
      decoder ??= decoderFor(chunk);
      // The decoder's own strings take two bytes for each character, even in ASCII.
      text += Buffer.from(decoder.decode(chunk, { stream: true })).toString();
      if (bytes < CHUNK_BYTES) continue;
      yield text;
      text = '';
    }
  } catch (cause) {
    throw new LabsError('unreadable-file', `cannot read ${name}: ${(cause as Error).message}`, {
      hint: 'name a file with a history, or a folder with history.edn, such as store/latest',
      cause,
    });
  }
  if (bytes > BYTES_MAX) throw tooLarge(`${name} has no end`);
  yield text;
}

function tooLarge(received: string): LabsError {
  return new LabsError(
    'history-too-large',
    `the history is too large: ${received}, and labs reads at most ${showNumber(BYTES_MAX)} bytes`,
    {
      hint: 'record a shorter test, or check the history of each independent key on its own',
    },
  );
}

function detect(start: string, name: string): FormatName {
  const text = start.trimStart();
  if (/^[{]:process \d+, :type :\w+, :f :(get|put|append), :key /.test(text)) return 'porcupine';
  if (/^INFO\s+jepsen/m.test(text.slice(0, 100_000))) return 'jepsen';
  if (looksLikeJepsen(text)) return 'edn';
  if (/^[[{#]/.test(text)) return 'jsonl';
  throw new LabsError('unknown-format', `the format of ${name} is not recognized`, {
    hint: `name it with --format: ${Object.entries(FORMATS)
      .map(([format, { title }]) => `${format} for ${title}`)
      .join('; ')}`,
  });
}

/** Reads the operations of a file with the parser of its format. @throws LabsError if there are none. */
export async function readOperations<Operation>(
  file: OpenedFile,
  parser: { push(chunk: string): void; end(): Operation[] },
): Promise<Operation[]> {
  for await (const chunk of file.chunks) parser.push(chunk);
  const operations = parser.end();
  if (operations.length > 0) return operations;
  throw new LabsError('empty-history', `${file.name} holds no operations of clients`, {
    hint: 'a history has at least one operation: if the file has some, choose its format with --format',
  });
}
