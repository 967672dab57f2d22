import { exprsOf } from '../source/syntax.ts';
import type { Asked } from './question.ts';
import type { Sources } from './sources.ts';
import type { Suspect } from './suspect.ts';

const TEXT_CHARS_MAX = 200;

export function describeSuspect(
  sources: Sources,
  { execution, line = execution.stmt.line, note, isProved }: Asked<'blame'>,
): Suspect {
  const { code } = sources.trace;
  const { stmt, step } = execution;
  const { file } = stmt.func;
  const isPart = line !== stmt.line || stmt.lastLine === line;
  const rest = stmt.text
    .split('\n')
    .slice(1)
    .map((each) => each.replace(/(^|\s)\/\/.*/, '').trim());
  const isLong = !isPart && !exprsOf(stmt).some(({ kind }) => kind === 'function');
  const text = [code.textOf({ file, line }) || stmt.text, ...(isLong ? rest : [])].join(' ');
  const { outcome } = execution;
  return {
    file,
    line,
    text: text.length > TEXT_CHARS_MAX ? `${text.slice(0, TEXT_CHARS_MAX)}…` : text,
    event: step.event,
    isProved,
    ...(note === undefined
      ? typeof outcome === 'boolean' && line === stmt.line && { note: outcome ? 'yes' : 'no' }
      : { note }),
  };
}
