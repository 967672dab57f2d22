import { LabsError } from '../../base/errors.ts';
import { looksLikeJepsen } from './jepsen-events.ts';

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

/** The format of a file that begins with this text. @throws LabsError if it is none of ours. */
export function detectFormat(start: string, name: string): FormatName {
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
