import { resolve } from 'node:path';
import { Chalk } from 'chalk';
import type { Frame, Outcome } from '../../api/messages.ts';
import { known } from '../../base/assert.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { printNotes } from '../../base/print-notes.ts';
import { asidesIn } from '../../report/asides.ts';
import { causeHeading, causeText } from '../../report/cause-text.ts';
import { type Cause, causesOf } from '../../report/causes.ts';
import { type FailureReport, makeDocument, type ReportDocument } from '../../report/document.ts';
import { reportText } from '../../report/formats/text.ts';
import { type JudgedTest, judge } from '../../report/judgement.ts';
import { placeIn } from '../../report/outcome-text.ts';
import { MAX_TEXT_CHARS, presentable } from '../../report/presentable.ts';
import { explainRound } from '../../round/explain-round.ts';
import { noteLastRun } from '../../round/last-run.ts';
import { Gate, requiredParts } from '../../round/plan/gate.ts';
import { whereToStart } from '../../round/plan/not-begun.ts';
import { type Plan, runContext, withOnlyTests } from '../../round/plan/plan.ts';
import { type Reuse, withReuse } from '../../round/reuse.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { testsCalled } from '../../runner/config/names.ts';
import { placesIn } from '../../runner/submission/stack-map.ts';
import { certaintyWords } from '../../testkit/lab-test/certainty.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { raisedAt } from '../../testkit/lab-test/user-scenario.ts';
import { prepareRound } from '../screens/round/open-round.ts';

/** Gets the files that the builds have read. */
type OnInputs = (files: readonly string[]) => void;

/** Listed tests that the plan lacks are not begun. They fail if `labs ci` requires them. */
export function notBegunAmong(plan: Plan, ids: readonly string[]): Record<string, Outcome> {
  const { config } = plan.workspace;
  const names = requiredParts([], config);
  const gate = new Gate(names, config);
  const required = new Set(testsCalled(config.course, names).flatMap(({ id }) => (gate.counts(id) ? id : [])));
  const outcomeOf = (id: string): Outcome => {
    const skipped = notBegunOutcome(id, plan);
    if (!required.has(id)) return skipped;
    const message = `${skipped.reason}\nThis part has to pass; "ci.parts" in ${CONFIG_NAME} chooses the parts that do.`;
    return { verdict: 'failed', message, frames: [] };
  };
  return Object.fromEntries(ids.filter((id) => !isPlanned(id, plan)).map((id) => [id, outcomeOf(id)]));
}

/** Runs those of the tests that are begun, in one round. @throws LabsError when no lab builds. */
export async function runChosen(
  plan: Plan,
  ids: readonly string[],
  onInputs: OnInputs,
): Promise<Record<string, Outcome>> {
  const begun = ids.filter((id) => isPlanned(id, plan));
  if (begun.length === 0) {
    // Vitest's usual report has no reasons for skipped tests.
    const next = plan.notBegun.plannedRuns.find(({ test }) => ids.includes(test.id))?.test.id ?? known(ids[0], 'test');
    printNotes('note', [notBegunOutcome(next, plan).reason]);
    return {};
  }
  const chosen = withOnlyTests(plan, begun);
  const document = await withReuse(plan.settings, (reuse) => documentOf(chosen, reuse, onInputs));
  const causes = causesOf(document);
  noteLastRun(plan.workspace.submission.folder, document, causes, plan.settings.code);
  for (const warning of warningsIn(causes)) console.error(warning);
  return outcomesFor(begun, document, causes);
}

function isPlanned(id: string, { tests }: Plan): boolean {
  return tests.some(({ test }) => test.id === id);
}

function notBegunOutcome(id: string, { workspace: { config, submission } }: Plan): Outcome & { verdict: 'skipped' } {
  const entry = config.course.tests.find((test) => test.id === id)?.entry;
  const advice = (entry && whereToStart(entry, submission)) ?? `\`labs test ${partOf(id)}\` tests it anyway`;
  return { verdict: 'skipped', reason: `${partOf(id)} is not begun: ${advice}` };
}

async function documentOf(plan: Plan, reuse: Reuse, onInputs: OnInputs): Promise<ReportDocument> {
  const round = await prepareRound(plan, { reuse });
  const context = runContext(plan);
  const { results, layers } = await explainRound(round, await round.run(), context);
  round.remember(results);
  onInputs(await round.builds.inputs());
  const document = presentable(makeDocument(results, { ...context, layers }), MAX_TEXT_CHARS);
  printNotes('note', [...asidesIn(document), ...round.notesOn(document, context)]);
  return document;
}

const PLAIN = new Chalk({ level: 0 });

const NOT_RUN = 'not run to the end, because of another failure';

/** The judge's verdict on each test. Tests with one cause get the same error, which Vitest prints only once. */
export function outcomesFor(
  ids: readonly string[],
  document: ReportDocument,
  causes: readonly Cause[],
): Record<string, Outcome> {
  const { tests, exitCode } = judge(document);
  const whole = (): Outcome => ({ verdict: 'failed', message: reportText(document, PLAIN), frames: [] });
  const outcomeOf = (test: JudgedTest | undefined): Outcome => {
    // Vitest has no word for "passes so far", and a run that was not made might have failed.
    if (test?.verdict === 'passed')
      return test.isCutShort ? { verdict: 'skipped', reason: NOT_RUN } : { verdict: 'passed' };
    const isOwn = ({ id }: { id: string }): boolean => id === test?.id;
    const cause = causes.find((each) => each.severity === 'error' && each.outcomes.some(isOwn));
    if (cause !== undefined) return { verdict: 'failed', message: messageOf(cause), frames: framesOf(cause.failure) };
    if (test !== undefined && test.verdict !== 'skipped') return whole();
    return { verdict: 'skipped', reason: test?.runs.find((run) => run.noVerdict)?.noVerdict ?? NOT_RUN };
  };
  const outcomes = new Map(ids.map((id) => [id, outcomeOf(tests.find((test) => test.id === id))]));
  // A test without a verdict may be the only reason for the exit code.
  if (exitCode !== 0 && ![...outcomes.values()].some(({ verdict }) => verdict === 'failed')) {
    const [first] = [...ids.filter((id) => outcomes.get(id)?.verdict === 'skipped'), ...ids];
    if (first !== undefined) outcomes.set(first, whole());
  }
  return Object.fromEntries(outcomes);
}

/** A line for each warning, with the command that explains it. */
function warningsIn(causes: readonly Cause[]): string[] {
  return causes.flatMap((cause, place) =>
    cause.severity === 'warning' ? causeHeading(cause, PLAIN, `labs explain ${place + 1}`) : [],
  );
}

function messageOf(cause: Cause): string {
  const { replay } = cause.failure;
  return [causeText(cause, { paint: PLAIN }), ...(replay === '' ? [] : [`  replay    ${replay}`])].join('\n');
}

/** Editors mark the first frame. So proved places come first, and a guess says that it is one. */
function framesOf(failure: FailureReport): Frame[] {
  const { rootCause, stack, scenario } = failure;
  const { excerpts = [], lines = [] } = rootCause ?? {};
  const frameOf = (method: string, place: { file: string; line: number; column?: number | undefined }): Frame => ({
    method,
    file: resolve(place.file),
    line: place.line,
    column: Math.max(place.column ?? 1, 1),
  });
  const proved = [
    raisedAt(failure),
    rootCause?.place ?? placeIn(failure),
    ...(failure.kind === 'crash' ? placesIn(stack.join('\n')) : []),
  ];
  const frames = [
    ...proved.flatMap((place) => (place === undefined ? [] : frameOf('', place))),
    ...[...excerpts, ...lines]
      .slice(0, proved.some(Boolean) ? 0 : 1)
      .map((place) => frameOf(certaintyWords('code', place), place)),
    ...(scenario === undefined ? [] : [frameOf('', scenario)]),
  ];
  return uniqueBy(frames, ({ file, line }) => `${file}:${line}`);
}
