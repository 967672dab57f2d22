// The program of an `AnalysisProcess`. It reads a submission's files, but runs none of them.
import { readSync, writeSync } from 'node:fs';
import { remembered } from '../../base/remembered.ts';
import { explainRun } from '../../failures/explain/explain-run.ts';
import { rootCauseOf } from '../../failures/explain/root-cause-of.ts';
import { SourceFiles } from '../../failures/own-code/source-files.ts';
import type { StackMap } from '../../submission/stack-map.ts';
import type { Analysis, AnalysisRequest } from './analysis-process.ts';

const STDIN = 0;
const STDOUT = 1;
const NEWLINE = 10;

process.on('message', (request: AnalysisRequest) => {
  try {
    process.send?.({ analysis: analyse(request) });
  } catch {
    // A submission can send anything. Its other failures may still have explanations.
    process.send?.({});
  }
});

function analyse({ failure, record, code }: AnalysisRequest): Analysis | undefined {
  const sources = code && { submission: code.sources, map: { mapStack: remembered(askParent) } };
  const full = record && explainRun(record, failure, sources, { hints: code?.hints });
  if (record !== undefined && full === undefined) return undefined;
  const { hint } = full ?? failure;
  return code ? { hint, rootCause: rootCauseOf(failure, SourceFiles.of(code.sources), full) } : { hint };
}

/** The question and its answer are each one line of JSON. */
function askParent(stack: string): ReturnType<StackMap['mapStack']> {
  const question = Buffer.from(`${JSON.stringify(stack)}\n`);
  for (let sent = 0; sent < question.length; ) sent += writeSync(STDOUT, question, sent);
  const pieces: Buffer[] = [];
  while (pieces.at(-1)?.at(-1) !== NEWLINE) {
    const piece = Buffer.allocUnsafe(4_000);
    const length = readSync(STDIN, piece);
    if (length === 0) process.exit(0);
    pieces.push(piece.subarray(0, length));
  }
  return JSON.parse(Buffer.concat(pieces).toString());
}
