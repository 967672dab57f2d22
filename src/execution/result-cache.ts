import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../base/assert.ts';
import { buildId } from '../base/build-id.ts';
import { OWN, writableFolder } from '../submission/cache.ts';
import type { LoadedSubmission } from '../submission/loaded-submission.ts';
import { markUsed, removeOlder } from '../submission/prune-cache.ts';
import type { ResultMessage, RunMessage } from './messages.ts';

/** Each change of the code begins another file, and so many are kept. */
const FILES_MAX = 50;
const FILE_CHARS_MAX = 20_000_000;
/** The record of a long run would fill its file. */
const RESULT_CHARS_MAX = 2_000_000;
const PREFIX = 'results-';

/** The results of one bundle. A line has the hash of a request, the hash of its result, and the result in JSON. */
interface ResultFile {
  path: string;
  chars: number;
  lines: Map<string, string>;
}

/**
 * The workers' results from earlier commands. A result is a function of the request, the bundle, the limits and the build of
 * `labs`. It has no path and no line of a source file, so a bundle that another folder or text gives has the same results.
 */
export class ResultCache {
  readonly #files: ReadonlyMap<string, ResultFile>;

  constructor({ bundleFiles }: LoadedSubmission, limits: Readonly<Record<string, number>>) {
    const open = (codePath: string) =>
      readResults(
        join(writableFolder(), `${PREFIX}${hashOf(buildId(), JSON.stringify(limits), readFileSync(codePath))}`),
      );
    this.#files = new Map(Object.entries(bundleFiles).map(([entry, { codePath }]) => [entry, open(codePath)]));
  }

  find(entry: string, request: RunMessage): ResultMessage | undefined {
    const line = this.#fileOf(entry).lines.get(hashOf(JSON.stringify(request)));
    const [, checksum, json = ''] = line?.split(/^\S+ (\S+) /) ?? [];
    // A command may have been killed in the middle of a line.
    return checksum === hashOf(json) ? (JSON.parse(json) as ResultMessage) : undefined;
  }

  add(entry: string, request: RunMessage, result: ResultMessage): void {
    if (!repeats(request, result)) return;
    const file = this.#fileOf(entry);
    const json = JSON.stringify(result);
    if (json.length > RESULT_CHARS_MAX || file.chars + json.length > FILE_CHARS_MAX) return;
    try {
      if (file.chars === 0) removeOlder(writableFolder(), PREFIX, FILES_MAX);
      appendFileSync(file.path, `\n${hashOf(JSON.stringify(request))} ${hashOf(json)} ${json}`, { mode: OWN });
      file.chars += json.length;
    } catch {
      // A full disk costs time, and no verdict.
    }
  }

  #fileOf(entry: string): ResultFile {
    return known(this.#files.get(entry), `results of '${entry}'`);
  }
}

/** Tells whether the machine has had no say in a result, and nobody has asked for two real runs. */
function repeats({ aspect }: RunMessage, { run: { status } }: ResultMessage): boolean {
  return aspect !== 'determinism' && status !== 'oom' && status !== 'harness-error';
}

function readResults(path: string): ResultFile {
  try {
    const text = readFileSync(path, 'utf8');
    markUsed(path);
    const lines = new Map(text.split('\n').map((line) => [line.slice(0, line.indexOf(' ')), line]));
    return { path, chars: text.length, lines };
  } catch {
    return { path, chars: 0, lines: new Map() };
  }
}

function hashOf(...parts: readonly (string | Buffer)[]): string {
  return parts
    .reduce((hash, part) => hash.update(part), createHash('sha256'))
    .digest('hex')
    .slice(0, 32);
}
