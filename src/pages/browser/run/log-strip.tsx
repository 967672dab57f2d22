import type { LogEntry } from '../../../failures/record/saved-state.ts';
import { termClass } from './format.ts';

const SHOWN = 4;

/** The terms of a few entries of a log, around an index or at its end. The entry at the index is outlined, or missing. */
export function LogStrip({ name, log, index }: { name: string; log: readonly LogEntry[]; index: number | undefined }) {
  const last = log.at(-1)?.index ?? 0;
  // What is gone from the log is in a snapshot.
  const first = Math.max(log[0]?.index ?? 1, (index ?? last) - SHOWN + 2);
  const shown = Array.from({ length: SHOWN }, (_, place) => first + place).filter(
    (position) => position <= Math.max(last, index ?? 0),
  );
  return (
    <span class="strip">
      <span class="who">{name}</span>
      {first > 1 ? <span class="cell none">…</span> : null}
      {shown.map((position) => {
        const entry = log.find((candidate) => candidate.index === position);
        const isAsked = position === index ? 'asked' : '';
        return (
          <span key={position} class={`cell ${entry === undefined ? 'none' : termClass(entry.term)} ${isAsked}`}>
            <small>{position}</small>
            {entry === undefined ? '–' : `t${entry.term}`}
          </span>
        );
      })}
      {log.length === 0 && shown.length === 0 ? <span class="cell none">empty</span> : null}
    </span>
  );
}
