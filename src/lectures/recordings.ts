import { existsSync, readFileSync } from 'node:fs';
import { packagePath } from '../base/package-path.ts';
import { hasSolutions } from '../base/reference-path.ts';
import type { Question } from './question.ts';

/** Shown with every answer that comes from a recording. */
export const RECORDING_NOTE = 'a recording, because our Raft comes only with labs-reference';

/** The file that has both runs of a question: first with the rule, then without it. */
export function recordingPath({ system, id }: Question): string {
  return packagePath(`dist/recordings/${system.id}/${id}.json`);
}

export function isRecorded(question: Question): boolean {
  return !hasSolutions() && existsSync(recordingPath(question));
}

/** One run from a question's recording, as `recordQuestion` returned it when the archive was packed. */
export function readRecording<Run extends { seen: string }>(question: Question, isRuleOff: boolean): Run {
  return JSON.parse(readFileSync(recordingPath(question), 'utf8'))[isRuleOff ? 1 : 0];
}
