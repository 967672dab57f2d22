import { closeSync, openSync, readSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { orElse } from '../../base/or-else.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import type { LogEntry } from '../../testkit/lab-test/observed-run/log-entry.ts';

/** A loop that prints for ever must not fill the disk. */
const RUN_MB_MAX = 500;
const CHUNK_BYTES = 2 ** 20;

let folder: string | undefined;

/**
 * The log of the current run, as lines of JSON. A worker writes each entry at once, so nothing is lost when it is ended.
 * The command reads them after the run, when it knows which steps to mark.
 */
export class LogFile {
  readonly fd: number;
  readonly #path: string;

  constructor() {
    folder ??= temporaryFolder('labs-log-');
    this.#path = join(folder, 'log');
    this.fd = openSync(this.#path, 'a+');
    this.clear();
  }

  *entries(): Generator<LogEntry> {
    const [chunk, decoder] = [Buffer.alloc(CHUNK_BYTES), new StringDecoder()];
    let begun = '';
    for (let position = 0, size = 1; size > 0; position += size) {
      size = readSync(this.fd, chunk, 0, CHUNK_BYTES, position);
      const lines = (begun + decoder.write(chunk.subarray(0, size))).split('\n');
      begun = lines.pop() ?? '';
      for (const line of lines) yield* parsed(line);
    }
  }

  clear(): void {
    truncateSync(this.#path);
  }

  close(): void {
    closeSync(this.fd);
  }
}

/** Returns the function that writes the entries of one run. A full disk ends the log, and does not change the run. */
export function logWriter(fd: number): (entry: LogEntry) => void {
  let room = RUN_MB_MAX * 1e6;
  return (entry) => {
    if (room < 0) return;
    const line = JSON.stringify(entry);
    room -= line.length;
    const text = `labs: the log ends here, after ${RUN_MB_MAX} MB`;
    try {
      writeFileSync(fd, `${room < 0 ? JSON.stringify({ ...entry, who: '', text }) : line}\n`);
    } catch {
      room = -1;
    }
  };
}

/** A worker may have been ended in the middle of a line, and V8 may write to its output. */
function parsed(line: string): LogEntry[] {
  return orElse(() => (line.startsWith('{"kind":') ? [JSON.parse(line) as LogEntry] : []), []);
}
