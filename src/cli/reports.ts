import { isAbsolute } from 'node:path';
import { LabsError } from '../base/errors.ts';
import { labsVersion } from '../base/labs-version.ts';
import { readJsonText } from '../base/read-input.ts';
import { realPath } from '../base/real-path.ts';
import { shownPath } from '../base/shown-path.ts';
import type { ReportDocument } from '../report/document.ts';
import type { ReportFacts } from '../report/facts.ts';
import type { ReportFormat } from '../report/format.ts';
import { findFormat, renderReport } from '../report/registry.ts';
import { parseSubmissionMetadata } from '../report/submission-metadata.ts';
import { checkOutput, writeOutput } from './output-file.ts';

/** The options for reports, as commander delivers them. */
export interface ReportOptions {
  /** Format of the report on standard output. */
  reporter: string;
  /** A file for the same report. */
  output?: string;
  /** Further reports, as `FORMAT=FILE`. */
  report?: string[];
  /** File with the grading system's facts about the submission. */
  metadata?: string;
}

/** The reporters for people. */
export type Style = 'text' | 'list';

/** Undefined for a reporter for programs. */
export function styleOf(reporter: string): Style | undefined {
  return reporter === 'text' || reporter === 'list' ? reporter : undefined;
}

/** The reports of a run, checked before anything runs. */
export interface PlannedReports {
  reporter: ReportFormat;
  files: { format: ReportFormat; path: string }[];
  metadata: ReportFacts['metadata'];
}

/** @throws LabsError for an unknown format, or one that needs a variable that is not set. */
export function planReports({ reporter: name, output, report = [], metadata }: ReportOptions): PlannedReports {
  const reporter = findFormat(name);
  const files = report.map((text) => {
    const [format = '', path = ''] = text.split(/=(.*)/s);
    if (path === '') {
      throw new LabsError('bad-option', `--report expects FORMAT=FILE, such as junit=report.xml, but got '${text}'`);
    }
    return { format: findFormat(format), path };
  });
  if (output !== undefined) files.push({ format: reporter, path: output });
  for (const format of [reporter, ...files.map((file) => file.format)]) checkNeeds(format);
  return { reporter, files, metadata: metadata === undefined ? undefined : readMetadata(metadata) };
}

/** @throws LabsError for a file that cannot be written. */
export function checkFiles({ files }: PlannedReports): void {
  for (const { path } of files) checkOutput(path);
}

function checkNeeds({ name, needs = [] }: ReportFormat): void {
  const missing = needs.filter((variable) => !process.env[variable]);
  if (missing.length === 0) return;
  throw new LabsError(
    'bad-environment',
    `the reporter '${name}' needs environment variables that are not set: ${missing.join(', ')}`,
    {
      hint: 'the system that reads the report sets them when it runs a grader; docs/teaching/autograders.md describes them',
    },
  );
}

function readMetadata(path: string): ReportFacts['metadata'] {
  try {
    return parseSubmissionMetadata(JSON.parse(readJsonText('file of metadata', path)));
  } catch (cause) {
    throw new LabsError('bad-metadata', `cannot read ${path}: ${(cause as Error).message}`, {
      hint: '--metadata expects the JSON file of the grading system, with created_at and assignment',
      cause,
    });
  }
}

/** The facts for the report of a run that began at the given time and ends now. */
export function reportFacts(startedAtMs: number, course: string, { metadata }: PlannedReports): ReportFacts {
  const workingFolder = process.cwd();
  const path = realPath(process.env.GITHUB_WORKSPACE || workingFolder);
  // In a container, the repository may be mounted elsewhere than the variable says.
  const isInRepository = !isAbsolute(shownPath(workingFolder, path));
  return {
    course,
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
