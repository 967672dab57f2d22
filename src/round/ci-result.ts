import type { ReportDocument } from '../report/document.ts';
import type { ProcessIsolation } from '../runner/execution/messages.ts';
import type { FinishedRun } from '../runner/verdict/run-result.ts';
import { inFolder } from './in-folder.ts';
import type { Plan } from './plan/plan.ts';

/**
 * Makes a document again, with the same verdicts and with their explanations. It is undefined where nothing needs one.
 *
 * @param timeS tells the time that is left for this.
 */
export type Explain = (timeS: () => number) => Promise<ReportDocument>;

/** The outcome of a whole job. */
export interface CiResult {
  document: ReportDocument;
  /** The ids of the tests that have to pass. */
  required: ReadonlySet<string>;
  explain: Explain | undefined;
}

export interface PlanResult {
  document: ReportDocument;
  results: readonly FinishedRun[];
  isolation: ProcessIsolation | undefined;
  explain: Explain | undefined;
}

/** Explains in the folder in which a plan has run, and then changes the document as that of the verdicts was changed. */
export function explainingIn(
  folder: string,
  explain: Explain | undefined,
  change: (document: ReportDocument) => ReportDocument,
): Explain | undefined {
  return explain && (async (timeS) => change(await inFolder(folder, () => explain(timeS))));
}

export function requiredIds({ tests }: Plan): string[] {
  return tests.flatMap(({ test, isRequired }) => (isRequired ? test.id : []));
}
