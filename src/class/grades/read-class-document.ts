import { statSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../base/errors.ts';
import { groupsOf } from '../../base/group-by.ts';
import { readJsonText } from '../../base/read-input.ts';
import { refuseNewer } from '../../base/refuse-newer.ts';
import { migratedGrades } from '../record/migration.ts';
import { type ClassDocument, classSchema } from './class-document.ts';

export const GRADES_NAME = 'grades.json';

/** Number of diagnostics shown about a malformed file. */
const ISSUES_MAX = 5;

/** The path of a run's `grades.json`, given the run's folder or the file itself. */
export function findGrades(run: string): string {
  return statSync(run, { throwIfNoEntry: false })?.isDirectory() ? join(run, GRADES_NAME) : run;
}

/**
 * Reads the grades of a class.
 *
 * @param run the run's folder, or the file itself.
 * @throws LabsError when there are none, or when the file is not a class document. The message names the first wrong
 * keys.
 */
export function readClassDocument(run: string): ClassDocument {
  const path = findGrades(run);
  const value = parse(path, read(path));
  if ((value as Partial<ClassDocument> | null)?.tool === 'labs') refuseNewer(path, value, 1);
  const result = classSchema.safeParse(migratedGrades(value));
  if (!result.success) {
    const { issues } = result.error;
    const lines = issues
      .slice(0, ISSUES_MAX)
      .map(({ path: key, message }) => `  ${key.join('.') || 'the whole file'}: ${message}`);
    if (issues.length > ISSUES_MAX) lines.push(`  … and ${issues.length - ISSUES_MAX} more`);
    throw malformed([`${path} does not hold the grades of a class:`, ...lines].join('\n'));
  }
  const [twice] = groupsOf(result.data.submissions, ({ id }) => id).find((same) => same.length > 1) ?? [];
  if (twice !== undefined) throw malformed(`${path} holds the submission ${JSON.stringify(twice.id)} twice`);
  return result.data;
}

function read(path: string): string {
  try {
    return readJsonText('file of a class run', path);
  } catch (cause) {
    throw new LabsError('no-grades', `cannot read ${path}: ${(cause as Error).message}`, {
      hint: `name the folder with the results of \`labs grade\`, or the ${GRADES_NAME} in it`,
      cause,
    });
  }
}

function parse(path: string, json: string): unknown {
  try {
    return JSON.parse(json);
  } catch (cause) {
    throw malformed(`${path} is not JSON: ${(cause as Error).message}`);
  }
}

function malformed(message: string): LabsError {
  return new LabsError('bad-grades', message, {
    hint: `if \`labs grade\` wrote this file, repeat that command: it rebuilds ${GRADES_NAME} from its stored test results`,
  });
}
