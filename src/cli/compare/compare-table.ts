import chalk from 'chalk';
import { known } from '../../base/assert.ts';
import { wrapText } from '../../base/wrap-text.ts';
import type { ComparedSystem } from '../../compare/comparison.ts';
import { countText, notesOf, promiseText, shareText, timeText } from '../../compare/figures.ts';
import type { Proportion } from '../../compare/proportions.ts';
import type { SweepId, SweptSystem } from '../../compare/sweep.ts';

/** Columns of a terminal. */
const LINE = 80;
/** Share of its time from which a CPU counts as the limit. */
const SATURATED_SHARE = 0.7;
const LONGEST_NOTE = 600;
const LABEL_WIDTH = 13;
const NAME_WIDTH = 14;
const WIDTHS = [NAME_WIDTH, 29, 8, 8, 8, 8];
const SWEEP_WIDTHS = [27, 9, 10, 10, 10, 10];

/**
 * The lines above the rows.
 *
 * @param conditions what is the same for all systems, each with its name.
 */
export function tableHeading(
  conditions: readonly (readonly [string, string])[],
  { hasFault, sweep }: { hasFault: boolean; sweep: SweepId | undefined },
): string {
  const facts = conditions.map(([name, value]) => `${chalk.bold(name.padEnd(9))} ${value}`);
  const costs = hasFault ? ['answered', 'silence'] : ['per s', 'messages'];
  const columns =
    sweep === undefined
      ? cells(['system', 'promise', 'read', 'write', ...costs], WIDTHS)
      : cells([sweep === 'load' ? 'offered load' : 'size', 'per s', 'read', '99 %', 'write', '99 %'], SWEEP_WIDTHS);
  return [...facts, '', chalk.bold(columns)].join('\n');
}

/** The meaning of the columns. It stands below the rows, so that the results come first. */
export function tableLegend({ hasFault, sweep }: { hasFault: boolean; sweep: SweepId | undefined }): string {
  const costs = hasFault
    ? [
        'answered     share of requests sent during the fault and answered before its end',
        'silence      longest time in which no request was answered',
      ]
    : [
        'per s        requests answered per second',
        sweep === undefined
          ? 'messages     RPCs of all clients and servers, per request'
          : '99 %         latency within which 99 % of the reads or writes were answered',
      ];
  return ['', 'read, write  median latency, in virtual time', ...costs].join('\n');
}

/** A system's row. In a table of faults, a run that none has touched has no figures about them. */
export function tableRow(result: ComparedSystem, { hasFault }: { hasFault: boolean }): string {
  const { id, readMs, writeMs, throughputPerS, messagesPerOp, availability, recoveryMs } = result;
  const costs = hasFault
    ? [shareText(availability), timeText(recoveryMs)]
    : [countText(throughputPerS), countText(messagesPerOp)];
  const medians = [readMs, writeMs].map((times) => timeText(times?.p50 ?? null));
  // A long name has a line of its own.
  const isLong = id.length > NAME_WIDTH;
  const words = cells([isLong ? '' : id, promiseText(result)], WIDTHS);
  const figures = cells(['', '', ...medians, ...costs], WIDTHS);
  // So have the figures, if a long promise would push them out of their columns.
  const rows = words.length < figures.search(/\S/) ? [words + figures.slice(words.length)] : [words, figures];
  return [...(isLong ? [id] : []), ...rows, ...notesOf(result).map(note)].join('\n');
}

/** The rows of a system's runs with different values. */
export function sweptRows(
  { id, claims, verdict, reason, unit, points }: SweptSystem,
  sweep: SweepId | undefined,
): string {
  const rows = points.map(({ at, throughputPerS, readMs, writeMs }) => {
    const times = [readMs?.p50, readMs?.p99, writeMs?.p50, writeMs?.p99].map((ms) => timeText(ms ?? null));
    return cells([`${countText(at)} ${unit}`, countText(throughputPerS), ...times], SWEEP_WIDTHS);
  });
  const head = `${chalk.bold(id)}: ${promiseText({ claims, verdict })}`;
  return [
    head,
    ...(reason === null ? [] : [note(reason)]),
    ...rows,
    ...(sweep === 'nodes' ? limitOf(points) : []),
  ].join('\n');
}

/** Says why more servers do not help, where their CPUs are not the limit. */
function limitOf(points: SweptSystem['points']): string[] {
  const busyShare = points[0]?.busyShare ?? 1;
  if (busyShare >= SATURATED_SHARE) return [];
  return [
    note(
      `at the smallest size, no CPU worked more than ${shareText(busyShare)} of the time: the clients wait for disks or the network, so more servers help little. Try more --clients, or --workload read-only`,
    ),
  ];
}

/** Each statement of a lecture about costs, followed by this run's figure. */
export function proportionRows(proportions: readonly Proportion[]): string {
  const row = (label: string, text: string) => wrapText(label.padEnd(LABEL_WIDTH), text, LINE);
  return proportions
    .flatMap(({ lecture, says, measured, why }) => [
      '',
      row(`lecture ${lecture}`, says),
      row('this run', `${measured} ${why}`),
    ])
    .join('\n');
}

/** A sentence below its row, broken into lines. The JSON report has the whole text. */
function note(text: string): string {
  const shown = text.length <= LONGEST_NOTE ? text : `${text.slice(0, LONGEST_NOTE)}… (in full: --reporter json)`;
  const lines = [''];
  for (const word of shown.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (longer.length + INDENT.length > LINE) lines.push(` ${word}`);
    else lines[lines.length - 1] = longer;
  }
  return lines.map((line) => INDENT + line).join('\n');
}

const INDENT = '   ';

function cells(texts: readonly string[], widths: readonly number[]): string {
  const isLeft = (i: number) => i === 0 || (i === 1 && widths === WIDTHS);
  return texts
    .map((text, i) => {
      const width = known(widths[i], `column ${i + 1}`);
      return isLeft(i) ? text.padEnd(width) : text.padStart(width);
    })
    .join(' ')
    .trimEnd();
}
