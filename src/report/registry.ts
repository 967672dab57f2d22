import { LabsError } from '../base/errors.ts';
import { suggest } from '../base/suggest.ts';
import { withoutWithheld } from './combine-documents.ts';
import type { ReportDocument } from './document.ts';
import type { ReportFacts, ReportFormat } from './format.ts';
import { autolab } from './formats/autolab.ts';
import { check50 } from './formats/check50.ts';
import { classroom50 } from './formats/classroom50.ts';
import { classroom50Release } from './formats/classroom50-release.ts';
import { ctrf } from './formats/ctrf.ts';
import { github } from './formats/github.ts';
import { githubClassroom } from './formats/github-classroom.ts';
import { gradescope } from './formats/gradescope.ts';
import { json } from './formats/json.ts';
import { junit } from './formats/junit.ts';
import { list } from './formats/list.ts';
import { markdown } from './formats/markdown.ts';
import { prairielearn } from './formats/prairielearn.ts';
import { tap } from './formats/tap.ts';
import { text } from './formats/text.ts';
import { MAX_TEXT_CHARS, presentable } from './presentable.ts';

/** All formats, one per line. */
export const REPORT_FORMATS: readonly ReportFormat[] = [
  text,
  list,
  json,
  junit,
  github,
  markdown,
  gradescope,
  classroom50,
  classroom50Release,
  ctrf,
  tap,
  autolab,
  prairielearn,
  check50,
  githubClassroom,
];

/** @throws LabsError when the format does not exist. */
export function findFormat(name: string): ReportFormat {
  const format = REPORT_FORMATS.find((candidate) => candidate.name === name);
  if (format !== undefined) return format;
  const names = REPORT_FORMATS.map((candidate) => candidate.name);
  throw new LabsError('unknown-reporter', `there is no reporter '${name}'`, { hint: suggest(name, names) });
}

/**
 * Limits for each text of the submission in a report, in characters. The first limit that makes the report small enough
 * is used.
 */
const TEXT_LIMITS = [MAX_TEXT_CHARS, 2_000, 500, 100, 20] as const;

/**
 * Renders the report in a format. The submission's texts are harmless, and short enough for the limit of the format.
 */
export function renderReport(format: ReportFormat, whole: ReportDocument, facts: ReportFacts): string {
  const document = format.showsAll ? withoutWithheld(whole, facts) : whole;
  if (format.isExact) return format.render(document, facts);
  let report = '';
  for (const limit of TEXT_LIMITS) {
    report = format.render(presentable(document, limit), facts);
    if (Buffer.byteLength(report) <= (format.maxBytes ?? Number.POSITIVE_INFINITY)) break;
  }
  return report;
}
