import type { Question, StepPattern } from '../question.ts';
import { lookOf, partiesOf, type Row, type Scene, wordsOf } from './scene.ts';

/** Rows and lanes that the last row of a lecture hall can still read, on half of a slide. */
const ROWS_MAX = 19;
const LANES_MAX = 7;
/** A chain takes the room of the other rows. */
const ROWS_ABOVE_CHAIN_MAX = 9;
/** Number of rows on each side of the deciding step that count as its context. */
const CONTEXT_ROWS = 3;

const WEIGHTS: Readonly<Record<Row['kind'], number>> = {
  note: 20,
  fault: 9,
  result: 8,
  call: 2,
  request: 3,
  reply: 3,
  state: 3,
};

/** A scene that fits a slide. */
export interface ShortScene extends Scene {
  /** Number of rows that had no room. */
  leftOut: number;
}

/**
 * Shortens the two runs of a question. The deciding step always stays. Faults, results, the rows around that step and
 * messages that are lost, late or change something come next. Undefined for a question without such a step.
 */
export function sideBySide(
  { decidedBy }: Pick<Question, 'decidedBy'>,
  kept: Scene,
  broken: Scene,
): [ShortScene, ShortScene] | undefined {
  if (decidedBy === undefined) return undefined;
  const [withRule, withoutRule] = [marked(kept, broken, decidedBy[0]), marked(broken, kept, decidedBy[1])];
  return [shortened(withRule, withoutRule), shortened(withoutRule, withRule)];
}

/** Marks the first matching row that the other run lacks, or else the last one that matches. */
function marked(scene: Scene, other: Scene, pattern: StepPattern): Scene {
  const others = new Set(other.rows.map(lookOf));
  const matches = scene.rows.filter((row) => {
    const line = `${partiesOf(row)}: ${wordsOf(row)}`;
    return typeof pattern === 'string' ? line.includes(pattern) : pattern.test(line);
  });
  const step = matches.find((row) => !others.has(lookOf(row))) ?? matches.at(-1);
  return { ...scene, rows: scene.rows.map((row) => (row === step ? { ...row, decides: true } : row)) };
}

function shortened(scene: Scene, other: Scene): ShortScene {
  // A chain is the state of all its peers.
  const lanes = lanesOf(
    scene.chain === undefined ? scene : { ...scene, lanes: scene.lanes.map((lane) => ({ ...lane, state: [] })) },
    other,
  );
  const isShown = (lane: string | undefined) => lane === undefined || lanes.some(({ name }) => name === lane);
  const rows = withoutPassingStates(withoutRepeats(scene.rows.filter(({ lane, to }) => isShown(lane) && isShown(to))));
  const kept = new Set(byWeight(rows, other).slice(0, scene.chain === undefined ? ROWS_MAX : ROWS_ABOVE_CHAIN_MAX));
  return { ...scene, lanes, rows: rows.filter((row) => kept.has(row)), leftOut: rows.length - kept.size };
}

/** The lanes in which something happens in either run, or that have a state; the busiest ones if there are too many. */
function lanesOf({ lanes, rows }: Scene, other: Scene): Scene['lanes'] {
  const all = [...rows, ...other.rows];
  const busiest = lanes
    .map((lane) => {
      const own = all.filter((row) => row.lane === lane.name || row.to === lane.name);
      return { lane, rows: own.length + (own.some(({ decides }) => decides) ? all.length : 0) };
    })
    .filter(({ lane, rows }) => rows > 0 || lane.state.length > 0)
    .sort((a, b) => b.rows - a.rows)
    .slice(0, LANES_MAX);
  return lanes.filter((lane) => busiest.some((each) => each.lane === lane));
}

/** Leaves out retries and polls, which repeat a row although nothing new has happened, and calls that end at once. */
function withoutRepeats(rows: readonly Row[]): Row[] {
  const [ever, lately] = [new Set<string>(), new Set<string>()];
  // The outcome may well be that a client reads the old value again.
  const outcome = rows.findLast(({ kind }) => kind === 'result' || kind === 'note');
  const news = rows.filter((row) => {
    const look = lookOf(row);
    if (lately.has(look) && row !== outcome && !row.decides) return false;
    if (!ever.has(look) && (row.kind === 'fault' || row.kind === 'note' || row.kind === 'call')) lately.clear();
    ever.add(look);
    lately.add(look);
    return true;
  });
  return news.filter(
    ({ kind, lane, decides }, i) =>
      decides || kind !== 'call' || news[i + 1]?.kind !== 'result' || news[i + 1]?.lane !== lane,
  );
}

/** Of a number that counts up while nothing else happens, such as the height of a chain, the last value stays. */
function withoutPassingStates(rows: readonly Row[]): Row[] {
  const overtaken = new Set<string>();
  const kept = rows.toReversed().filter(({ kind, lane, text, decides }) => {
    if (kind !== 'state' || decides) overtaken.clear();
    const subject = `${kind} ${lane} ${text.replace(/\d.*/, '')}`;
    return !overtaken.has(subject) && overtaken.add(subject);
  });
  return kept.reverse();
}

/** The most telling rows first. A row counts for less with every row of its sort before it. */
function byWeight(rows: readonly Row[], other: Scene): Row[] {
  const others = new Set(other.rows.map(lookOf));
  const deciding = rows.findIndex(({ decides }) => decides);
  const lastResult = rows.findLast(({ kind }) => kind === 'result');
  const counts = new Map<string, number>();
  const weighed = rows.map((row, place) => {
    const sort = `${row.kind} ${row.text.replaceAll(/\d+/g, '')} ${row.fate} ${row.change === undefined}`;
    const before = counts.get(sort) ?? 0;
    counts.set(sort, before + 1);
    const fate = row.fate === undefined ? 0 : row.fate === 'lost' ? -1 : 4;
    const context = Math.abs(place - deciding) <= CONTEXT_ROWS ? 6 : 0;
    const weight =
      WEIGHTS[row.kind] + fate + context + (row.change ? 3 : 0) + (others.has(lookOf(row)) ? 0 : 2) - before;
    return { row, weight: row.decides ? Infinity : row === lastResult ? WEIGHTS.note : weight };
  });
  return weighed.sort((a, b) => b.weight - a.weight).map(({ row }) => row);
}
