import { LabsError } from '../../base/errors.ts';
import { readJsonText } from '../../base/read-input.ts';
import type { ReportFacts, ReportFormat } from '../../report/format.ts';
import { findFormat } from '../../report/registry.ts';
import { parseSubmissionMetadata } from '../../report/submission-metadata.ts';
import type { ReportOptions } from './options.ts';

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
  metadataPath: string | undefined;
}

/** @throws LabsError for an unknown format, or one that needs a variable that is not set. */
export function planReports({
  reporter: name = 'text',
  output,
  report = [],
  metadata,
}: Partial<ReportOptions>): PlannedReports {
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
  return {
    reporter,
    files,
    metadata: metadata === undefined ? undefined : readMetadata(metadata),
    metadataPath: metadata,
  };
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
