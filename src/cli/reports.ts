import { isAbsolute } from 'node:path';
import { labsVersion } from '../base/labs-version.ts';
import { checkOutput, writeOutput } from '../base/output-file.ts';
import { realPath, shownPath } from '../base/paths.ts';
import type { ReportDocument } from '../report/document.ts';
import type { ReportFacts } from '../report/format.ts';
import { renderReport } from '../report/registry.ts';
import { type PlannedReports, styleOf } from '../round/plan/plan-reports.ts';
import type { Workspace } from '../round/plan/workspace.ts';

/** @throws LabsError for a file that cannot be written. */
export function checkFiles({ files }: PlannedReports): void {
  for (const { path } of files) checkOutput(path);
}

/** The facts for the report of a run that began at the given time and ends now. */
export function reportFacts(
  startedAtMs: number,
  { config, submission }: Workspace,
  { metadata }: PlannedReports,
): ReportFacts {
  const workingFolder = process.cwd();
  const path = realPath(process.env.GITHUB_WORKSPACE || workingFolder);
  // In a container, the repository may be mounted elsewhere than the variable says.
  const isInRepository = !isAbsolute(shownPath(workingFolder, path));
  return {
    course: config.title,
    isGo: submission.language === 'Go',
    labsVersion: labsVersion(),
    startedAtMs,
    finishedAtMs: Date.now(),
    ...(isInRepository && { repository: { path, workingFolder } }),
    environment: process.env,
    ...(metadata === undefined ? {} : { metadata }),
  };
}

/** Prints the report of a format for programs. The text for people has already been printed during the run. */
export function printReport(document: ReportDocument, { reporter }: PlannedReports, facts: ReportFacts): void {
  if (styleOf(reporter.name) === undefined) process.stdout.write(renderReport(reporter, document, facts));
}

/** Writes the requested report files. @throws LabsError for a file that cannot be written. */
export function writeReports(document: ReportDocument, { files }: PlannedReports, facts: ReportFacts): void {
  for (const { format, path } of files) writeOutput(path, renderReport(format, document, facts));
}
