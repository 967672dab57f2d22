import { html, type Markup } from '../../../report/pages/markup.ts';
import type { ComparedSystem } from '../comparison.ts';
import {
  countText,
  lessonsOf,
  limitText,
  messagesText,
  notesOf,
  promiseText,
  settingText,
  shareText,
  timeText,
} from '../figures.ts';
import type { Latencies } from '../measurements.ts';
import type { SweptSystem } from '../sweep.ts';
import type { Traffic } from '../traffic-meter.ts';
import { nameAmong } from './system-names.ts';

/** A cell of the table, and a remark in small print. */
type Cell = string | readonly [string, string];

/** A table of all systems with their promises, the verdicts, and the costs. What a fault did comes first. */
export function comparisonTable(results: readonly ComparedSystem[]): Markup {
  const hasFault = results.some(
    ({ availability, availabilityUnknown }) => (availability ?? availabilityUnknown) !== null,
  );
  const heads = hasFault
    ? ['answered during the fault', 'recovery']
    : ['messages for a read', 'messages for a write', 'idle messages per second'];
  const rows = results.map((result, place) => ({
    ...result,
    where: settingText(result),
    lessons: lessonsOf(result, results[place - 1]),
  }));
  return table(
    ['read', 'write', ...heads],
    rows,
    notesOf,
    ({ readMs, writeMs, availability, recoveredAfterMs, costs }) => [
      latencies(readMs),
      latencies(writeMs),
      ...(hasFault
        ? [shareText(availability), timeText(recoveredAfterMs)]
        : [traffic(costs?.read)[0], traffic(costs?.write), traffic(costs?.idlePerS)]),
    ],
  );
}

/** A table of all systems with their promises, the verdicts over all runs, and the highest throughputs. */
export function sweepTable(systems: readonly SweptSystem[]): Markup {
  const notes = ({ reason }: SweptSystem) => (reason === null ? [] : [reason]);
  return table(['highest throughput'], systems, notes, ({ points, unit, limit }) => {
    if (limit !== null) return [limitText(limit)];
    const best = points.reduce((a, b) => (b.throughputPerS > a.throughputPerS ? b : a));
    return [`${countText(best.throughputPerS)} requests per second, with ${best.at} ${unit}`];
  });
}

type Judged = Pick<ComparedSystem, 'id' | 'title' | 'isOwn' | 'claims' | 'verdict'> & {
  where?: string;
  lessons?: readonly string[];
};

function table<T extends Judged>(
  heads: readonly string[],
  rows: readonly T[],
  notes: (row: T) => readonly string[],
  cellsOf: (row: T) => Cell[],
): Markup {
  return html`<div class="scroll"><table class="systems">
<thead><tr><th scope="col">system</th><th scope="col" class="promise">promise</th>${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead>
<tbody>
${rows.map(
  (row) => html`<tr>
<th scope="row">${nameAmong(rows, row)}${row.isOwn ? html`<span class="mark own">your code</span>` : undefined}<small>${[row.title === nameAmong(rows, row) ? '' : row.title, row.where].filter(Boolean).join('; ')}</small>${row.lessons?.map((lesson) => html`<small class="lesson">${lesson}</small>`)}</th>
<td class="promise"><span class="mark ${row.verdict === 'none' ? 'skipped' : row.verdict}">${promiseText(row)}</span></td>
${cellsOf(row).map((cell) => (typeof cell === 'string' ? html`<td>${cell}</td>` : html`<td>${cell[0]}<small>${cell[1]}</small></td>`))}
</tr>
${notes(row).length === 0 ? undefined : html`<tr class="reason ${row.verdict}"><td colspan="${heads.length + 2}">${notes(row).join('\n')}</td></tr>`}`,
)}
</tbody></table></div>`;
}

function traffic(cost: Traffic | null | undefined): readonly [string, string] {
  if (!cost) return ['–', ''];
  return [messagesText(cost.messages), `${countText(cost.bytes)} bytes\n${countText(cost.diskWrites)} disk writes`];
}

function latencies(times: Latencies | null): Cell {
  return times === null ? '–' : [timeText(times.p50), `99 %: ${timeText(times.p99)}`];
}
