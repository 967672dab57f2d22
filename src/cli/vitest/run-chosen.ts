import { known } from '../../base/assert.ts';
import { printNotes } from '../../base/print-notes.ts';
import { CONFIG_NAME } from '../../config/config-name.ts';
import { testsCalled } from '../../config/names.ts';
import { Gate, requiredParts } from '../../plan/gate.ts';
import { whereToStart } from '../../plan/not-begun.ts';
import { type Plan, withOnlyTests } from '../../plan/plan.ts';
import { runContext } from '../../plan/run-context.ts';
import { asidesIn } from '../../report/asides.ts';
import { causesOf } from '../../report/causes.ts';
import { makeDocument, type ReportDocument } from '../../report/document.ts';
import { MAX_TEXT_CHARS, presentable } from '../../report/presentable.ts';
import { explainRound, layersOf } from '../../round/explain-round.ts';
import { type Reuse, withReuse } from '../../round/reuse.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { noteLastRun } from '../last-run.ts';
import { prepareRound } from '../run-tests/open-round.ts';
import type { Outcome } from './messages.ts';
import { outcomesFor, warningsIn } from './outcomes-for.ts';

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
  const originals = plan.tests.flatMap(({ test }) => (test.ports?.some(({ id }) => begun.includes(id)) ? test.id : []));
  const chosen = withOnlyTests(plan, [...begun, ...originals]);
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
  const results = await explainRound(round, await round.run(), context);
  round.remember(results);
  onInputs(await round.builds.inputs());
  const layers = await layersOf(round, results);
  const document = presentable(makeDocument(results, { ...context, layers }), MAX_TEXT_CHARS);
  printNotes('note', [...asidesIn(document), ...round.notesOn(document, context)]);
  return document;
}
