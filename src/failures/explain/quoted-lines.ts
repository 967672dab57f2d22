import { normalize, resolve, sep } from 'node:path';
import type { ProvedPlace } from '../../testkit/lab-test/root-cause.ts';
import { hasThrown } from '../excerpts/has-thrown.ts';
import { executionAt } from '../slice/frames.ts';
import { SlicedRun } from '../slice/sliced-run.ts';
import { GUESSES_MAX, isSameLine, type Line, type Suspect } from '../slice/suspect.ts';
import type { FullExplanation } from './explain-run.ts';
import { besideStall } from './stall-of.ts';

export interface Quote extends Suspect {
  /** True if its values are those of a step after the mistake. */
  isLater?: boolean;
  /** True if its last execution in the event is the one that threw. */
  hasThrown?: boolean;
}

/** The single lines that `labs explain` and the page of a run quote with their values. */
export interface QuotedLines {
  /** The proved place, with its path in the submission. */
  place?: ProvedPlace | undefined;
  /** Absent if nothing, or only a function, is proved wrong. */
  proved?: Quote | undefined;
  guesses: readonly Quote[];
}

/**
 * The statement at the proved place, and the first suspects that neither it nor the history shows already.
 *
 * @param most the value of `--lines`, which leaves no suspect out.
 */
export function quotedLines(full: FullExplanation, place: ProvedPlace | undefined, most?: number): QuotedLines {
  const { code, history, explanation, failure } = full;
  if (code === undefined) return { guesses: [] };
  const mistake = explanation.keyEvents.findLast(({ role }) => role === 'mistake');
  const suspects = full.suspects.map((each): Quote => ({ ...each, isLater: each.event > (mistake ?? each).event }));
  const stmtAt = (line: Line) => code.stmtOf(code.code.statements.find((each) => isSameLine(each, line)));
  // A place has a path from the current folder.
  const [own] = Object.keys(code.code.sources)
    .sort((a, b) => b.length - a.length)
    .flatMap((file) => (place && resolve(place.file).endsWith(sep + normalize(file)) ? { ...place, file } : []));
  const at = own?.function === undefined ? own : undefined;
  const stmt = at && stmtAt(at);
  const same = suspects.filter((each) => isSameLine(each, at) || (stmt !== undefined && stmtAt(each) === stmt));
  const event = explanation.decisiveEvents[0] ?? failure?.event ?? 0;
  const proved = at && {
    hasThrown: isLastThrow(full, at),
    event,
    values: [],
    ...same[0],
    ...at,
    text: code.textOf(at),
  };
  // A finding says more than a row of the history.
  const isInHistory = (each: Suspect) =>
    each.note === undefined && history?.rows.some((row) => isSameLine(row.place, each));
  const others = suspects.filter((each) => most !== undefined || !(same.includes(each) || isInHistory(each)));
  const usual = besideStall(others.slice(0, GUESSES_MAX), full.stall);
  return { place: own ?? place, proved, guesses: most === undefined ? usual : others.slice(0, most) };
}

function isLastThrow(full: FullExplanation, place: ProvedPlace): boolean {
  const { failure, stepPlace, explanation } = full;
  if (failure?.thrown === undefined || stepPlace !== undefined || !(explanation.run instanceof SlicedRun)) return false;
  const { trace } = explanation.run.sources;
  const execution = executionAt(trace, place, failure.event);
  return execution !== undefined && hasThrown(full, trace, execution);
}
