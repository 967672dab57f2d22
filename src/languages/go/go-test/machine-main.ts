/**
 * The program of a sandboxed worker, which runs one test binary after the other. It has no files, and asks its parent for
 * each (`sandboxed-worker.ts`). The two take turns, with one line of JSON each.
 */
import { readSync, writeSync } from 'node:fs';
import type { ToGoWorker } from './messages.ts';
import { runBinary } from './run-binary.ts';

const [STDIN, STDOUT] = [0, 1];
const NEWLINE = 10;
const chunk = Buffer.alloc(1 << 18);

function ask<Answer>(question: object): Answer {
  const line = Buffer.from(`${JSON.stringify(question)}\n`);
  for (let written = 0; written < line.length;) written += writeSync(STDOUT, line, written);
  const chunks: Buffer[] = [];
  while (chunks.at(-1)?.at(-1) !== NEWLINE) {
    const length = readSync(STDIN, chunk);
    if (length === 0) process.exit(0);
    chunks.push(Buffer.from(chunk.subarray(0, length)));
  }
  return JSON.parse(Buffer.concat(chunks).toString());
}

async function serve(): Promise<void> {
  for (let next = ask<ToGoWorker>({ isReady: true }); next.type === 'run';) {
    await runBinary(next.run, {
      async tell(message) {
        next = ask(message);
        return next.type === 'go-on' ? next : undefined;
      },
      readReal(file) {
        const content = ask<string | string[] | null>({ file });
        return typeof content === 'string' ? new Uint8Array(Buffer.from(content, 'base64')) : (content ?? undefined);
      },
      readCode: (code) => Buffer.from(ask<string>({ code }), 'base64'),
      onEvent() {},
    });
    // V8 frees memory and installs optimised code from the event loop.
    await new Promise(setImmediate);
  }
}

void serve();
