import { Chalk } from 'chalk';
import { shownLine } from '../base/shown-text.ts';
import type { MetFinding } from './findings.ts';
import { failureText, findingText } from './formats/text.ts';
import type { TestOutcome } from './test-outcome.ts';

const PLAIN = new Chalk({ level: 0 });

/** The outcome of a test in one line. */
export function outcomeLine({ verdict, shown, passed, runs }: TestOutcome): string {
  const seeds = runs === 1 ? '' : `passed with ${passed} of ${runs} seeds`;
  if (verdict === 'passed') return seeds || 'passed';
  const what =
    verdict === 'skipped'
      ? 'not run'
      : `${verdict === 'undecided' ? 'no verdict, not the submission’s fault: ' : ''}${shownLine(shown.failure?.message ?? shown.status)}`;
  return seeds === '' ? what : `${what} (${seeds})`;
}

/** The outcome of a test with all details. The first line gives the reason. */
export function outcomeText(test: TestOutcome): string {
  const details = failureText(test, PLAIN).trimEnd();
  if (details === '') return outcomeLine(test);
  return [
    details,
    ...(test.verdict === 'undecided' ? ['  verdict    none: this is not the submission’s fault'] : []),
  ].join('\n');
}

/** A finding with all details. */
export function plainFindingText(met: MetFinding): string {
  return findingText(met, PLAIN).trimEnd();
}

/** The kind of a test in brackets, after a space: the course's name for it, `extra` or `further check`. */
export function kindOf({ shown: { suite, goName }, isFurtherFailure }: TestOutcome): string {
  if (suite === undefined) return '';
  return ` [${isFurtherFailure ? 'further check' : (goName ?? suite)}]`;
}

/** The innermost place in the submission's files that a failure came from; undefined when none is known. */
export function placeOf({ shown }: TestOutcome): Place | undefined {
  return placeIn(shown.failure?.stack ?? []);
}

interface Place {
  file: string;
  line: number;
  column?: number;
}

export function placeIn(stack: readonly string[]): Place | undefined {
  for (const frame of stack) {
    const [, file, line, column] = /^(?:at|started by) (?:.*? \()?([^()\n]+?):(\d+)(?::(\d+))?\)?$/.exec(frame) ?? [];
    // A path is absolute when the file lies outside the working directory. Such a file is not part of the repository.
    if (file === undefined || file.startsWith('/')) continue;
    return { file, line: Number(line), ...(column === undefined ? {} : { column: Number(column) }) };
  }
  return undefined;
}
