import { readFileSync } from 'node:fs';
import { packagePath } from '../../../base/package-path.ts';

/** The facts about a planted bug that hints are made from: its rule, its advice, and how the tests of its part fail. */
export interface BugSymptoms {
  id: string;
  rule: string;
  hint: string;
  /** The directed test of the bug. */
  scenario: string;
  /** The tests of the bug's part that fail with it, and the signature of each failure. */
  failures: Readonly<Record<string, string>>;
}

export const SYMPTOMS_PATH = packagePath('src', 'failures', 'diagnose', 'hints', 'bug-symptoms.json');

let known: readonly BugSymptoms[] | undefined;

/** The symptoms of all planted bugs. `npm run hints` writes them from `reference/planted-bugs/labs`. */
export function bugSymptoms(): readonly BugSymptoms[] {
  known ??= JSON.parse(readFileSync(SYMPTOMS_PATH, 'utf8')) as readonly BugSymptoms[];
  return known;
}
