import chalk from 'chalk';
import { changesOnTrail, type Focus } from '../../failures/diagnose/trail/focus.ts';
import type { Trail } from '../../failures/diagnose/trail/trail.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import { excerptOf } from '../../failures/own-code/excerpt.ts';
import { describeDifference } from '../../failures/own-code/variable-history.ts';
import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import { formatLines, formatValues, hanging, placeOf } from './format-code.ts';

/** Statements below the step that matters most, and below the second one. */
const STATEMENTS_MAX = [7, 5];
const CHANGES_MAX = 2;

/** The student's code below a step of a trail: its changes of the thing that failed and, for a focus, its statements. */
export function formatTouch(
  { trail, foci }: { trail: Trail; foci: readonly Focus[] },
  code: CodeOfRun,
  step: RecordedStep,
  indent: string,
): string[] {
  const position = foci.findIndex(({ event }) => event === step.event);
  const steps = foci[position]?.steps;
  const changes = changesOnTrail(trail, code, step).slice(0, CHANGES_MAX);
  const changed = changes.map((change) => {
    const place = placeOf(code.statementAt(change.site));
    return chalk.cyan(hanging(`${indent}  `, `${describeDifference(change)}${place && `  [${place}]`}`));
  });
  if (steps === undefined) return changed;
  const writers = new Set(changes.map(({ site }) => code.statementAt(site)));
  const excerpt = excerptOf(
    code,
    steps,
    { writers, words: wordsFor(trail, step), step },
    STATEMENTS_MAX[position] ?? 0,
  );
  const used = {
    statements: excerpt.map(({ statement }) => statement),
    marks: trail.isJob ? [] : trail.marks,
    except: changes,
  };
  return [...formatLines(code, excerpt, indent), ...changed, ...formatValues(code, step, used, indent)];
}

/** Matches the lines that are about the thing of a trail in a step. */
function wordsFor({ run, isJob }: Trail, { node, isRestart, installs, persists }: RecordedStep): RegExp {
  if (isRestart || installs || persists?.some(({ snapshot }) => snapshot !== undefined)) return /snap|restor|[ne]code/i;
  if (isJob) return run.name(node) === 'coordinator' ? /task|stat/i : /\bos\.|file|rename/i;
  return run.isClient(node) ? /Err|OK|\.(get|put)\(/i : /key|shard|version|seq|doOp|\bid\b/i;
}
