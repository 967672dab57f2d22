import chalk from 'chalk';
import { known } from '../../base/assert.ts';
import { wrapText } from '../../base/wrap-text.ts';
import type { ComparedSystem } from './comparison.ts';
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
} from './figures.ts';
import type { RunPlan } from './run-plan.ts';
import type { SweepId, SweptSystem } from './sweep.ts';

/** Columns of a terminal. */
export const LINE = 80;
/** Share of its time from which a CPU counts as the limit. */
const SATURATED_SHARE = 0.7;
const LONGEST_NOTE = 600;
const NAME_WIDTH = 10;
const WIDTHS = [NAME_WIDTH, 29, 8, 8, 11, 9];
const SWEEP_WIDTHS = [25, 11, 10, 10, 10, 10];

/** What a table shows besides latencies. */
export type TableKind = 'costs' | 'fault' | SweepId;

const SWEEP_LEGEND = [
  'per s        requests answered per second',
  '99 %         latency within which 99 % of the reads or writes were answered',
];
const LEGENDS: Readonly<Record<TableKind, readonly string[]>> = {
  costs: [
    'messages     caused by one read / one write; an RPC is two messages',
    'idle         messages per second without any request',
  ],
  fault: [
    'answered     requests sent and answered during the fault, relative to no fault',
    'recovery     time from a crash or partition until new writes are answered',
  ],
  load: SWEEP_LEGEND,
  nodes: SWEEP_LEGEND,
};

/**
 * The lines above the rows.
 *
 * @param conditions what is the same for all systems, each with its name.
 */
export function tableHeading(conditions: readonly (readonly [string, string])[], kind: TableKind): string {
  const facts = conditions.map(([name, value]) => wrapText(`${chalk.bold(name.padEnd(9))} `, value, LINE));
  const costs = kind === 'fault' ? ['answered', 'recovery'] : ['messages', 'idle'];
  const columns =
    kind === 'fault' || kind === 'costs'
      ? cells(['system', 'promise', 'read', 'write', ...costs], WIDTHS)
      : cells([kind === 'load' ? 'offered load' : 'size', 'per s', 'read', '99 %', 'write', '99 %'], SWEEP_WIDTHS);
  return [...facts, '', chalk.bold(columns)].join('\n');
}

/** The meaning of the columns. It stands below the rows, so that the results come first. */
export function tableLegend(kind: TableKind, hasOwn: boolean): string {
  const latencies = `read, write  median latency, in virtual time${hasOwn ? ' (* marks your code)' : ''}`;
  return ['', latencies, ...LEGENDS[kind]].join('\n');
}

/** A system's row. In a table of faults, a run that none has touched has no figures about them. */
export function tableRow(
  result: ComparedSystem,
  { plan, isBrief, above }: { plan: RunPlan; isBrief: boolean; above: ComparedSystem | undefined },
): string {
  const hasFault = plan.faults.inject !== undefined;
  const isClosed = plan.ratePerS === undefined;
  const id = markedName(result);
  const { readMs, writeMs, throughputPerS, availability, recoveredAfterMs } = result;
  const { read, write, idlePerS } = result.costs ?? {};
  const [ofRead, ofWrite, idle] = [read, write, idlePerS].map((cost) => (cost ? messagesText(cost.messages) : '–'));
  const costs = hasFault
    ? [shareText(availability), timeText(recoveredAfterMs)]
    : [`${ofRead} / ${ofWrite}`, `${idle}`];
  const busy = isClosed ? [`with these clients, it answered ${countText(throughputPerS)} requests per second`] : [];
  const medians = [readMs, writeMs].map((times) => timeText(times?.p50 ?? null));
  // A long name has a line of its own.
  const isLong = id.length > NAME_WIDTH;
  const words = cells([isLong ? '' : id, promiseText(result)], WIDTHS);
  const figures = cells(['', '', ...medians, ...costs], WIDTHS);
  // So have the figures, if a long promise would push them out of their columns.
  const rows = words.length < figures.search(/\S/) ? [words + figures.slice(words.length)] : [words, figures];
  const lessons = isBrief && !result.isOwn ? [result.tradeOff ?? []].flat() : lessonsOf(result, above);
  return [
    ...(isLong ? [id] : []),
    ...rows,
    ...(isBrief && ranAsPlanned(result, plan) ? [] : [chalk.dim(note(settingText(result)))]),
    ...[...lessons, ...busy, ...notesOf(result)].map(note),
  ].join('\n');
}

/** FaRM stays at one site, and Bitcoin's load lasts for hours. Their figures would mislead without that. */
function ranAsPlanned({ setting }: ComparedSystem, { topology, durationMs }: RunPlan): boolean {
  return setting.serverSites.length === topology.sites.length && setting.loadMs === durationMs;
}

function markedName({ id, isOwn }: Pick<ComparedSystem, 'id' | 'isOwn'>): string {
  return isOwn ? `${id} *` : id;
}

/** The rows of a system's runs with different values. */
export function sweptRows(
  { id, isOwn, claims, verdict, reason, unit, points, limit }: SweptSystem,
  sweep: SweepId | undefined,
): string {
  const rows = points.map(({ at, throughputPerS, steady, readMs, writeMs }) => {
    const times = [readMs?.p50, readMs?.p99, writeMs?.p50, writeMs?.p99].map((ms) => timeText(ms ?? null));
    const [size, perS] =
      sweep === 'load'
        ? [`${countText(steady.offeredPerS)} per second`, steady.answeredPerS]
        : [`${at} ${unit}`, throughputPerS];
    return cells([size, countText(perS), ...times], SWEEP_WIDTHS);
  });
  const head = `${chalk.bold(markedName({ id, isOwn }))}: ${promiseText({ claims, verdict })}`;
  return [
    head,
    ...(reason === null ? [] : [note(reason)]),
    ...rows,
    ...(limit === null ? limitOf(points) : [note(`sustains ${limitText(limit)}`)]),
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

/** A sentence below its row, broken into lines. The JSON report has the whole text. */
function note(text: string): string {
  const shown = text.length <= LONGEST_NOTE ? text : `${text.slice(0, LONGEST_NOTE)}… (in full: --reporter json)`;
  return wrapText('    ', shown, LINE);
}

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
