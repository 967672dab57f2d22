import { RandomStream } from '../../../../src/base/random.ts';
import type { History } from '../../../../src/checker/history.ts';
import type { Level } from '../../../../src/checker/level.ts';
import { DEFINITIONS } from './definitions.ts';
import { drawHistory, type Shape } from './draw-history.ts';

export const SHAPES: Readonly<Record<string, Shape>> = {
  'single reads and writes': { lists: '', accessesMax: 1 },
  'single reads and appends': { lists: 'xy', accessesMax: 1 },
  'single reads and writes, with repeated values': { lists: '', accessesMax: 1, repeats: true },
  'transactions on registers': { lists: '', accessesMax: 4 },
  'transactions on registers, with repeated values': { lists: '', accessesMax: 3, repeats: true },
  'transactions on lists': { lists: 'xy', accessesMax: 4 },
  'transactions on lists, with repeated values': { lists: 'xy', accessesMax: 3, repeats: true },
  'transactions on a list and a register': { lists: 'x', accessesMax: 4 },
};

const GUARANTEES = ['read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads'];

/** A level → those that it implies. */
const WEAKER: Readonly<Record<string, readonly string[]>> = {
  linearizability: ['strict-serializability', 'record-append'],
  'strict-serializability': ['linearizability', 'fifo-client-order', 'strong-snapshot-isolation'],
  'fifo-client-order': ['sequential-consistency'],
  'sequential-consistency': ['strong-session-serializability', 'causal-plus', ...GUARANTEES],
  'strong-session-serializability': ['serializability', 'strong-session-snapshot-isolation'],
  serializability: ['repeatable-read', 'snapshot-isolation'],
  'repeatable-read': ['read-committed'],
  'strong-snapshot-isolation': ['strong-session-snapshot-isolation', 'strong-read-committed'],
  'strong-session-snapshot-isolation': ['snapshot-isolation', 'strong-session-read-committed', 'causal-plus'],
  'snapshot-isolation': ['read-committed'],
  'strong-read-committed': ['strong-session-read-committed', 'strong-read-uncommitted'],
  'strong-session-read-committed': ['read-committed', 'strong-session-read-uncommitted'],
  'read-committed': ['read-uncommitted'],
  'strong-read-uncommitted': ['strong-session-read-uncommitted'],
  'strong-session-read-uncommitted': ['read-uncommitted'],
  'causal-plus': ['causal-consistency', ...GUARANTEES],
  'causal-consistency': ['strong-session-read-committed'],
};

export interface Comparison {
  /** A level and an outcome, such as `serializability ok` → the number of histories. */
  readonly counts: Map<string, number>;
  readonly disagreements: { readonly what: string; readonly seed: number; readonly history: History }[];
}

/** Holds the levels against their definitions, and against each other, on the histories of the seeds from 0 on. */
export function compare(levels: readonly Level[], shapeName: string, histories: number): Comparison {
  const shape = SHAPES[shapeName]!;
  const { counts, disagreements }: Comparison = { counts: new Map(), disagreements: [] };
  for (let at = 0; at < histories; at++) {
    const history = drawHistory(new RandomStream(at, shapeName), shape);
    const outcomes = new Map(
      levels.filter((each) => fits(each, shape)).map(({ id, check }) => [id, check(history).outcome]),
    );
    for (const [id, outcome] of outcomes) {
      counts.set(`${id} ${outcome}`, (counts.get(`${id} ${outcome}`) ?? 0) + 1);
      const isRight =
        outcome === 'unknown' ? mayBeUnknown(id, shape, history) : DEFINITIONS[id]!(history) === (outcome === 'ok');
      if (!isRight) disagreements.push({ what: `${id} is wrongly ${outcome}`, seed: at, history });
      for (const weaker of outcome === 'ok' ? (WEAKER[id] ?? []) : []) {
        if (outcomes.get(weaker) === 'illegal')
          disagreements.push({ what: `${id} without ${weaker}`, seed: at, history });
      }
    }
  }
  return { counts, disagreements };
}

function fits({ id, takes }: Level, { lists, accessesMax, repeats }: Shape): boolean {
  if (id === 'record-append' && repeats) return false;
  return (
    (lists === '' || takes.includes('lists')) &&
    (lists === 'xy' || takes.includes('registers')) &&
    (accessesMax === 1 || takes.includes('transactions'))
  );
}

/** A level may give up only where a history does not tell which operation another one saw. */
function mayBeUnknown(id: string, { lists, repeats }: Shape, history: History): boolean {
  if (id === 'fork-consistency')
    return new Set(history.map(({ vector }) => JSON.stringify(vector))).size < history.length;
  return repeats === true && (lists !== '' || id.startsWith('causal') || GUARANTEES.includes(id));
}
