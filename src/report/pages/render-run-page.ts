import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { orElse } from '../../base/or-else.ts';
import { shownLine, shownText } from '../../base/shown-text.ts';
import { explainedOrder } from '../../checker/check-linearizable.ts';
import type { KvOperation } from '../../checker/kv-history.ts';
import { explainRun, type FullExplanation } from '../../failures/explain/explain-run.ts';
import { type Diagnosis, ExplainedEvents } from '../../failures/explain/explained-events.ts';
import type { HintLevel } from '../../failures/explain/hint-for.ts';
import { namedIn } from '../../failures/obligations/key-event.ts';
import { parseOwnCode } from '../../failures/own-code/parsed-code.ts';
import { SourceFiles, type SourceVersion } from '../../failures/own-code/source-files.ts';
import { type Operation, operationsOf } from '../../failures/record/operations.ts';
import { keyOf } from '../../failures/record/writes.ts';
import { type ShownCode, shownCode, subjectsIn } from '../../failures/root-cause/shown-code.ts';
import { placesIn, type SourcePlace, type StackMap } from '../../runner/submission/stack-map.ts';
import { type Json, RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { RootCause } from '../../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { verified, worded } from '../../testkit/lab-test/worded.ts';
import { unlistedRule } from '../losses.ts';
import { codeText } from '../quoted-code.ts';
import { html, type Markup } from './markup.ts';
import { renderPage } from './render-page.ts';
import type { Frame, QuotedOnPage, RunPageData } from './run-page-data.ts';

const FRAMES_MAX = 8;
const SHORT_CODE_ROWS = 6;
/** A longer text of a wait is cut, as in the terminal. */
const WAIT_CHARS_MAX = 400;

export interface ExplainedRun extends Pick<RunPageData, 'answer' | 'beginMs' | 'editorFolder'> {
  /** The explanation of this record, if the caller has it already. */
  full?: FullExplanation | undefined;
  /** The code with the values that a replay has read. Absent: it has only those of the record. */
  shown?: ShownCode | undefined;
  /** The token for `labs replay`. */
  token: string;
  /** The command that tells the run in a terminal; `labs explain` by default. */
  command?: string;
  title: string;
  /** Absent: the page marks the mistake, but has no hint. */
  hints?: HintLevel;
  /** Null for a run that passed. */
  failure: RunFailure | null;
  record: RunRecord;
  submission: SourceVersion;
  map: StackMap;
  /** True to show only the run and its failure. */
  isUnexplained?: boolean;
}

/** A page on which a person can look for what went wrong in a run: one file, which loads nothing. */
export function renderRunPage(explained: ExplainedRun): string {
  const { token, title, record, submission, map } = explained;
  const failure = explained.failure && verified(explained.failure, record);
  const told = failure && (record.original ? withPlaces(worded(failure)) : worded(failure));
  const stack = told?.stack ?? '';
  const files = new SourceFiles(submission.folder, submission.texts);
  const search = () => explainRun(record, failure, { submission, map }, { hints: explained.hints });
  // A submission can send anything, and its run still gets a page.
  const full = explained.isUnexplained ? undefined : (explained.full ?? orElse(search, undefined));
  const run = full?.explanation.run ?? new RecordedRun(record);
  const code =
    full?.code?.code ?? (record.code && orElse(() => parseOwnCode(record.code!, map, files).code, undefined));
  const explanation =
    failure && (full?.explanation ?? new ExplainedEvents(run, checkersDiagnosis(run, shownFailure(failure))));
  const shown = failure ? (explained.shown ?? orElse(() => shownCode(failure, files, full), undefined)) : undefined;
  const cause = shown?.cause;
  const headline = failure?.message ?? `passed: ${title}`;
  const [proved] = framesAt(cause?.place ? [cause.place] : [], submission.folder, files);
  const hasHint = failure !== null && (explained.hints ?? 'off') !== 'off';
  const data: RunPageData = {
    token,
    title: failure?.shortRun === undefined ? title : 'one of the test’s short runs',
    failure: told && { ...shownFailure(told), event: (full?.question ?? told).event },
    ...(failure && unlistedRule(failure) && { tellsRule: true }),
    diagnosis: explanation && plainDiagnosis(explanation),
    quoted: quotedOnPage(shown),
    answer: explained.answer,
    beginMs: explained.beginMs,
    editorFolder: explained.editorFolder,
    order: explanation && failure?.kind === 'safety' ? orderOfOperations(run, byImportance(explanation)) : [],
    record: {
      ...record,
      steps: record.steps.map(({ goroutines: _, stack: __, writes: ___, ...step }) => step),
      goroutines: undefined,
      code: record.code && { ...record.code, sites: [], reached: [], paths: [], promises: undefined, turns: undefined },
    },
    code,
    place: proved,
    // The wrong step has its card already.
    hint: hasHint
      ? shownText(
          cause?.mistake?.rule ??
            worded({ ...failure, ...(cause && { rootCause: cause }), hint: full?.hint.text ?? failure.hint }).hint,
        )
      : undefined,
    ...shownFindings(run, full, { cause, files }),
    key: full?.store?.trail.key,
    errorFrames: framesAt(placesIn(stack), submission.folder, files),
  };
  const body = html`<div id="page"><header class="head">
<h1>${headline}</h1>
${plainVerdict(data)}
<noscript><p>This page needs JavaScript to show the run. <code>${explained.command ?? `labs explain ${token}`}</code> tells it in a terminal.</p></noscript>
</header></div>`;
  const pageTitle = `${shownLine(headline).replace(/^(.{80}).+/u, '$1…')} · ${shownLine(token)}`;
  return renderPage({ title: pageTitle, name: 'run-page', body, data, isPacked: true });
}

/** What the page says without JavaScript. */
function plainVerdict({ answer, failure }: RunPageData): Markup | undefined {
  if (answer !== undefined) {
    const figure = answer.figure.length === 0 ? undefined : html`<pre>${answer.figure.join('\n')}</pre>`;
    return html`<p>${answer.premise.join(': ')}</p><p>Answer: ${answer.seen}</p>${figure}`;
  }
  if (!failure?.expected && !failure?.actual) return undefined;
  return html`<p>Expected: ${failure.expected}</p><p>Actual: ${failure.actual}</p>`;
}

export function quotedOnPage(code: ShownCode | undefined): QuotedOnPage {
  if (code === undefined) return { text: '', shortText: '', guesses: [], subjects: [] };
  return {
    text: codeText(code),
    shortText: codeText(code, undefined, SHORT_CODE_ROWS + 2 * (code.table?.rows.length ?? 0)),
    guesses: code.guesses,
    subjects: [
      ...code.excerpts.map((excerpt) => ({
        file: excerpt.file,
        lines: [...new Set([excerpt, ...subjectsIn([excerpt])].map(({ line }) => line))],
        event: excerpt.event,
        isGuess: excerpt.certainty === 'guess',
      })),
      ...code.guesses.map(({ file, line, event }) => ({ file, lines: [line], event, isGuess: true })),
    ],
  };
}

/** The tester's line belongs to no step, so the head of the page has it. Only a crash keeps its stack for a step. */
function withPlaces(failure: RunFailure): RunFailure {
  const { message, actual, stack, kind } = failure;
  const [place, ...frames] = stack.split('\n');
  const lines = [
    place?.replace(/^at /, 'fails at ') || message,
    ...actual.split('\n').filter((line) => line !== message),
    ...frames,
  ];
  return { ...failure, actual: lines.join('\n'), stack: kind === 'crash' ? stack : '' };
}

function shownFailure({ stack: _stack, ...failure }: RunFailure): Omit<RunFailure, 'stack'> {
  return {
    ...failure,
    hint: '',
    evidence: failure.evidence.map(({ action: _, ...step }) => ({ ...step, text: shownLine(step.text) })),
  };
}

/** Only the steps that the failure's checker has named. */
function checkersDiagnosis(run: RecordedRun, { kind, evidence }: Pick<RunFailure, 'kind' | 'evidence'>): Diagnosis {
  const keyEvents = namedIn(run, evidence)
    .filter(({ event }) => run.step(event) !== undefined)
    .sort((a, b) => a.event - b.event);
  return { isHang: kind === 'liveness', keyEvents, followed: undefined };
}

/** The decisive event, then the key events from the last to the first. */
function byImportance({ decisiveEvent, keyEvents }: ExplainedEvents): number[] {
  return [decisiveEvent, ...keyEvents.map(({ event }) => event).reverse()];
}

/** Leaves out the trail, which refers to the whole run. */
function plainDiagnosis({ isHang, keyEvents, followed }: Diagnosis): Diagnosis {
  const shown = keyEvents.map(({ action: _, text, ...each }) => ({ ...each, text: shownLine(text, WAIT_CHARS_MAX) }));
  return { isHang, keyEvents: shown, followed };
}

function shownFindings(
  run: RecordedRun,
  full: FullExplanation | undefined,
  { cause, files }: { cause: RootCause | undefined; files: SourceFiles },
): Pick<RunPageData, 'waits' | 'lastMoments' | 'history'> {
  const shown = (text: string) => shownLine(text, WAIT_CHARS_MAX);
  const { waits = [], history } = full ?? {};
  const { stall = [], lastMoments = [] } = cause ?? {};
  const waiting = waits.map(({ node, text }) => ({ text: shown(`${run.name(node)} ${text}`), lines: [] }));
  return {
    // The table of a hang has the waits.
    waits: cause?.table ? [] : stall.length > 0 ? stall.map((each) => files.withNames(each)) : waiting,
    lastMoments: lastMoments.map((each) => files.withNames(each)),
    history: history && {
      subject: shown(history.subject),
      rows: history.rows.map((row) => ({ ...row, text: shown(row.text) })),
    },
  };
}

function framesAt(places: readonly SourcePlace[], folder: string, files: SourceFiles): Frame[] {
  return places.slice(0, FRAMES_MAX).flatMap(({ file, line }) => {
    // The stacks of a class are relative to each submission.
    const source = files.at(existsSync(file) ? resolve(file) : resolve(folder, file));
    return source === undefined
      ? []
      : [{ file: source.name, line, text: shownLine(source.text.split('\n')[line - 1] ?? '') }];
  });
}

/**
 * The operations on the key that a failure is about, in the longest order that explains what the clients saw.
 *
 * @param events the first of them that is about a key names it.
 * @returns the events of their calls; empty where no step is about a key of a key/value service.
 */
function orderOfOperations(run: RecordedRun, events: readonly number[]): readonly number[] {
  const [key] = events.flatMap((event) => run.step(event) ?? []).flatMap((step) => keyOf(run, step) ?? []);
  if (key === undefined) return [];
  const operations = [...operationsOf(run).values()].flat().sort((a, b) => a.call - b.call);
  const onKey = operations.flatMap((operation) => {
    const kv = asKvOperation(run, operation);
    return kv?.input.key === key ? [{ operation, kv }] : [];
  });
  return explainedOrder(onKey.map(({ kv }) => kv)).map((place) => onKey[place]!.operation.call);
}

function asKvOperation(run: RecordedRun, { node, method, args, call, end, value }: Operation): KvOperation | undefined {
  const given = run.value(args);
  const [key, text = '', version] = (Array.isArray(given) ? given : []) as readonly Json[];
  // Services with versions have another model.
  if (!isKvMethod(method) || typeof key !== 'string' || typeof text !== 'string' || version !== undefined)
    return undefined;
  const input = { op: method, key, value: text };
  if (end === undefined) return { clientId: node, input, callAt: call };
  const output = run.value(value);
  const returned = { clientId: node, input, callAt: call, returnAt: end };
  if (method !== 'get') return returned;
  return typeof output === 'string' ? { ...returned, output } : undefined;
}

function isKvMethod(method: string): method is 'get' | 'put' | 'append' {
  return method === 'get' || method === 'put' || method === 'append';
}
