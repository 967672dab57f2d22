// The program of an `AnalysisProcess`. It reads a submission's files, but runs none of them.
import { readSync, writeSync } from 'node:fs';
import { asJsonLine } from '../../base/json-line.ts';
import { remembered } from '../../base/remembered.ts';
import { explainRun, type FullExplanation } from '../../failures/explain/explain-run.ts';
import { SourceFiles } from '../../failures/own-code/source-files.ts';
import type { Replay } from '../../failures/prints/replay.ts';
import { rootCauseOf } from '../../failures/root-cause/root-cause-of.ts';
import { addedEntries } from '../../report/log/run-log.ts';
import type { Analyses, AnalysisReply } from '../../round/analysis-process.ts';
import { loadRecord } from '../../runner/execution/record-file.ts';
import type { StackMap } from '../../runner/submission/stack-map.ts';

/** Not the standard streams, which stop blocking as soon as a package imports `node:process`. */
const QUESTIONS_FD = 4;
const ANSWERS_FD = 5;
const NEWLINE = 10;
/** Only the parent limits the time, because it can say that it has done so. */
const NO_TIMEOUT_MS = 2 ** 31;

type Analyser<Kind extends keyof Analyses> = (
  request: Analyses[Kind]['request'],
) => Promise<Analyses[Kind]['answer'] | undefined>;

const ANALYSERS: { [Kind in keyof Analyses]: Analyser<Kind> } = {
  async cause(request) {
    const full = await explained(request);
    return (
      full && { hint: full.hint.text, rootCause: rootCauseOf(request.failure, SourceFiles.of(request.sources), full) }
    );
  },

  async ownCauses({ failures, sources }) {
    const files = SourceFiles.of(sources);
    return failures.map((failure) => rootCauseOf(failure, files));
  },

  async values(request) {
    const { failure, run, sources, inputs, probed } = request;
    const full = await explained(request);
    if (full === undefined) return undefined;
    const answer: Analyses['values']['answer'] = {};
    const play: Replay['play'] = async (...replay) => {
      if (probed === undefined) answer.replay = replay;
      const record = probed?.observations.record;
      return { run: probed?.run ?? run, observations: record ? { record: await loadRecord(record) } : {} };
    };
    const { excerptsWithValuesOf } = await import('../../failures/prints/with-values.ts');
    answer.excerpts = await excerptsWithValuesOf(failure, { full, run }, { submission: { ...sources, inputs }, play });
    return answer;
  },

  async log(request) {
    const full = await explained(request);
    return full && addedEntries(full.explanation);
  },

  async page({ record, sources, ...shown }) {
    const { renderRunPage } = await import('../../report/pages/render-run-page.ts');
    const whole = await loadRecord(record);
    return renderRunPage({ ...shown, record: whole, submission: sources, map: parentsMap() });
  },
};

process.on(
  'message',
  async <Kind extends keyof Analyses>(message: { kind: Kind; request: Analyses[Kind]['request'] }) => {
    const reply: AnalysisReply = await ANALYSERS[message.kind](message.request).then(
      (answer) => ({ answer }),
      // A submission can send anything. Its other failures may still have explanations.
      (error: unknown) => ({ error: error instanceof Error ? error.message : String(error) }),
    );
    process.send?.(reply);
  },
);

/** The explanation of the last stored record. The requests for its values often come next. */
let last: { file: string | undefined; full: FullExplanation | undefined } | undefined;

async function explained({
  failure,
  record,
  sources,
  hints,
  depth,
}: Analyses['log']['request'] & { depth?: string }): Promise<FullExplanation | undefined> {
  const file = record.restIn;
  if (file !== undefined && last?.file === file) return last.full;
  last = undefined;
  const code = depth === 'events' ? undefined : { submission: sources, map: parentsMap() };
  const full = explainRun(await loadRecord(record), failure, code, { hints, timeoutMs: NO_TIMEOUT_MS });
  if (file !== undefined) last = { file, full };
  return full;
}

function parentsMap(): StackMap {
  return { mapStack: remembered(askParent) };
}

/** The question and its answer are each one line of JSON. */
function askParent(stack: string): ReturnType<StackMap['mapStack']> {
  const question = Buffer.from(asJsonLine(stack));
  for (let sent = 0; sent < question.length;) sent += writeSync(QUESTIONS_FD, question, sent);
  const pieces: Buffer[] = [];
  while (pieces.at(-1)?.at(-1) !== NEWLINE) {
    const piece = Buffer.allocUnsafe(4_000);
    const length = readSync(ANSWERS_FD, piece);
    if (length === 0) process.exit(0);
    pieces.push(piece.subarray(0, length));
  }
  return JSON.parse(Buffer.concat(pieces).toString());
}
