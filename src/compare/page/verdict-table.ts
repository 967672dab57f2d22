import { html, type Markup } from '../../pages/markup.ts';
import type { ComparedSystem } from '../comparison.ts';
import { countText, notesOf, promiseText, shareText, timeText } from '../figures.ts';
import type { Latencies } from '../measurements.ts';
import type { Proportion } from '../proportions.ts';
import type { SweptSystem } from '../sweep.ts';

/** A cell of the table, and a remark in small print. */
type Cell = string | readonly [string, string];

/** A table of all systems with their promises, the verdicts, and the costs. What a fault did comes first. */
export function comparisonTable(results: readonly ComparedSystem[]): Markup {
  const hasFault = results.some(({ availability }) => availability !== null);
  const faultHeads = hasFault ? ['answered during the fault', 'longest silence'] : [];
  const heads = [...faultHeads, 'answers per s', 'reads', 'writes', 'messages', 'bytes', 'disk writes'];
  return table(heads, results, notesOf, (result) => [
    ...(hasFault ? [shareText(result.availability), timeText(result.recoveryMs)] : []),
    countText(result.throughputPerS),
    latencies(result.readMs),
    latencies(result.writeMs),
    countText(result.messagesPerOp),
    countText(result.bytesPerOp),
    countText(result.diskWritesPerOp),
  ]);
}

/** A table of all systems with their promises, the verdicts over all runs, and the highest throughputs. */
export function sweepTable(systems: readonly SweptSystem[]): Markup {
  const notes = ({ reason }: SweptSystem) => (reason === null ? [] : [reason]);
  return table(['runs', 'highest throughput, per s', 'at'], systems, notes, ({ points, unit }) => {
    const best = points.reduce((a, b) => (b.throughputPerS > a.throughputPerS ? b : a));
    return [String(points.length), countText(best.throughputPerS), `${countText(best.at)} ${unit}`];
  });
}

/** The lectures' statements about costs beside what the run shows. */
export function proportionTable(proportions: readonly Proportion[]): Markup {
  return html`<div class="scroll"><table class="systems">
<thead><tr><th scope="col">lecture</th><th scope="col" class="promise">what to expect</th><th scope="col" class="promise">this run</th></tr></thead>
<tbody>
${proportions.map(
  ({ lecture, says, measured, why }) =>
    html`<tr><th scope="row">${lecture}</th><td class="promise">${says}</td><td class="promise">${measured}<small>${why}</small></td></tr>`,
)}
</tbody></table></div>`;
}

type Judged = Pick<ComparedSystem, 'id' | 'title' | 'claims' | 'verdict'>;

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
<th scope="row">${row.id}<small>${row.title}</small></th>
<td class="promise"><span class="mark ${row.verdict === 'none' ? 'skipped' : row.verdict}">${promiseText(row)}</span></td>
${cellsOf(row).map((cell) => (typeof cell === 'string' ? html`<td>${cell}</td>` : html`<td>${cell[0]}<small>${cell[1]}</small></td>`))}
</tr>
${notes(row).length === 0 ? undefined : html`<tr class="reason ${row.verdict}"><td colspan="${heads.length + 2}">${notes(row).join('\n')}</td></tr>`}`,
)}
</tbody></table></div>`;
}

function latencies(times: Latencies | null): Cell {
  return times === null ? '–' : [timeText(times.p50), `99 %: ${timeText(times.p99)}`];
}
