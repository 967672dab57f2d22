import { LabsError } from '../../base/errors.ts';
import { shownLine } from '../../base/shown-text.ts';
import { parsePrint } from '../../failures/prints/probe-plan.ts';
import { parseTime } from '../plan/log-view-of.ts';
import type { ExplainOptions } from './explain-options.ts';

/** A moment of a run. Without a field, it is the end of the record. */
export interface Moment {
  event?: number | undefined;
  atMs?: number | undefined;
}

const ONE_AT_A_TIME = 'use one of these options at a time';

/** Checks what can be checked before the run. @throws LabsError for a question that is malformed. */
export function checkQuestions({ at, var: name, line, rpc, print, json, verbose, html }: ExplainOptions): void {
  print?.forEach(parsePrint);
  parseMoment(at);
  if (print !== undefined && (name ?? line) !== undefined)
    throw badOption('--print cannot be combined with --var or --line', ONE_AT_A_TIME);
  if (line !== undefined && !/^.+:\d+$/.test(line))
    throw badOption(`--line expects FILE:LINE, but got '${line}'`, 'write it as in --line raft.ts:120');
  if (line !== undefined && (name ?? at) !== undefined)
    throw badOption('--line cannot be combined with --var or --at', ONE_AT_A_TIME);
  if (rpc !== undefined && (name ?? line ?? at ?? print) !== undefined)
    throw badOption('--rpc cannot be combined with --var, --line, --at or --print', ONE_AT_A_TIME);
  if (json && ((name ?? line ?? rpc) === undefined || (at ?? html) !== undefined || verbose))
    throw badOption('--json prints only lists', 'use it with --var, --line or --rpc, and without --at, --html or -v');
}

/** Reads the value of `--at`: `1906`, `#1906`, `1,163 ms`, `1.2s` or `end`. */
export function parseMoment(at: string = 'end'): Moment {
  if (at === 'end') return {};
  if (/^#?\d[\d,]*$/.test(at)) return { event: Number(at.replaceAll(/\D/g, '')) };
  if (/^\d/.test(at)) return { atMs: parseTime('--at', at) };
  throw badOption(
    `--at expects the number of an event, a time such as 1.2s, or end, but got '${shownLine(at)}'`,
    '--var, --line and --rpc list events with their numbers',
  );
}

export function badOption(message: string, hint: string): LabsError {
  return new LabsError('bad-option', message, { hint });
}
