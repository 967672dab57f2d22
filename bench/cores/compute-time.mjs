import { JOBS_FOR_TWO_BUILDS } from '../../src/round/test-round.ts';

/**
 * A piece of work as `record.mjs` has written it. Its times count from the start of the command.
 *
 * @typedef {import('../../src/runner/execution/timed-work.ts').Piece & { startMs: number, endMs: number, isSurvey: boolean }} Piece
 */

const lengthOf = ({ startMs, endMs }) => endMs - startMs;

/**
 * The time that a recorded command would take with some jobs, each on a core of its own. Every piece keeps its recorded length, and
 * goes to the first free job. A job loads the code into its worker before its first run of our tests.
 *
 * @param {{ pieces: Piece[], endMs: number }} recording
 * @param {{ jobs: number, workers?: number }} options `workers` limits the jobs that play our tests.
 * @returns {{ verdictMs: number, endMs: number }} the end of the course's tests, and that of the command.
 */
export function computeTime({ pieces: all, endMs }, { jobs, workers = jobs }) {
  const pieces = all.toSorted((a, b) => a.startMs - b.startMs);
  const starts = pieces.filter(({ kind }) => kind === 'worker');
  const loadMs = starts.reduce((sum, each) => sum + lengthOf(each), 0) / Math.max(1, starts.length);
  const waiting = ['build', 'run'].flatMap((wanted) => pieces.filter(({ kind }) => kind === wanted));
  const needs = new Map(waiting.map((piece) => [piece, needsOf(piece, pieces)]));
  // With few jobs, our tests are built only when all of the course's tests have begun.
  const isHeldBack = ({ kind, isOriginal }) =>
    kind === 'build' && !isOriginal && jobs < JOBS_FOR_TWO_BUILDS && waiting.some((each) => each.isOriginal);
  let nowMs = 0;
  const slots = Array.from({ length: jobs }, () => ({ freeAtMs: pieces[0].startMs, hasWorker: false }));
  const ends = new Map();
  while (waiting.length > 0) {
    const choices = waiting.flatMap((piece) => {
      if (isHeldBack(piece)) return [];
      const readyMs = Math.max(nowMs, ...needs.get(piece).map((each) => ends.get(each) ?? Infinity));
      const usable = needsWorker(piece) ? slots.slice(0, workers) : slots;
      return usable.map((slot) => ({ piece, slot, atMs: Math.max(readyMs, slot.freeAtMs) }));
    });
    const { piece, slot, atMs } = choices.reduce((best, each) => (each.atMs < best.atMs ? each : best));
    nowMs = atMs;
    slot.freeAtMs = atMs + lengthOf(piece) + (needsWorker(piece) && !slot.hasWorker ? loadMs : 0);
    slot.hasWorker ||= needsWorker(piece);
    ends.set(piece, slot.freeAtMs);
    waiting.splice(waiting.indexOf(piece), 1);
  }
  const lastOf = (some) => Math.max(0, ...some.map((piece) => ends.get(piece) ?? 0));
  const reportMs = endMs - Math.max(...pieces.map((piece) => piece.endMs));
  return { verdictMs: lastOf(pieces.filter(({ isOriginal }) => isOriginal)), endMs: lastOf(pieces) + reportMs };
}

function needsWorker({ kind, isOriginal }) {
  return kind === 'run' && !isOriginal;
}

/** A run needs its build, and a share also the main run and the surveys before it. */
function needsOf(piece, pieces) {
  if (piece.kind !== 'run') return [];
  const isEarlierShare = ({ test, seed, share }) => test === piece.test && seed === piece.seed && share < piece.share;
  return pieces.filter((each) =>
    each.kind === 'build'
      ? each.isOriginal === piece.isOriginal
      : isEarlierShare(each) && (each.share === 0 || each.isSurvey),
  );
}
