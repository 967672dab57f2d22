import { createReadStream, existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { decoderFor } from '../../base/decode-text.ts';
import { LabsError } from '../../base/errors.ts';
import { INPUT_BYTES_MAX } from '../../base/read-input.ts';
import { showNumber } from '../../base/show-number.ts';
import { suggest } from '../../base/suggest.ts';
import { detectFormat, FORMATS, type FormatName, type OpenedFile } from '../../checker/files/history-file.ts';

const CHUNK_BYTES = 2 ** 20;
const BYTES_MAX = INPUT_BYTES_MAX.history;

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
  const found = (format as FormatName | undefined) ?? detectFormat(start, name);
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
