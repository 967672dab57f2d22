import type { DataRace, RacingAccess } from '../../../../harness/nodes/data-race.ts';
import { CODE, type CodeMap, functionAt, wayAt } from '../../release/layouts/code-map.ts';
import type { Access } from './accesses.ts';
import { ORIGIN } from './goroutines.ts';

/** A race as the detector has found it. */
export interface FoundRace {
  /** The way from the server's struct to the variable; undefined if there is none. */
  path: string | undefined;
  earlier: Access;
  later: Access;
}

export interface RaceContext {
  map: CodeMap;
  /** Number of a goroutine → its origin. */
  origins: readonly number[];
  /** The student's functions and lines at an address to which a call returns, innermost first. */
  framesAt(pc: number): string[];
}

/** Functions that the compiler makes around others. */
const WRAPPER = /\.(go|defer)wrap\d+ |-fm /;
const PLACE = /\(([^()]*)\)$/;

/** Puts a race into the student's terms: names, functions and lines. */
export function describeRace({ path, ...found }: FoundRace, context: RaceContext): DataRace {
  const [earlier, later] = [describeAccess(found.earlier, context), describeAccess(found.later, context)];
  const written = [later, earlier].map(({ isWrite, frames }) => (isWrite ? nameAt(frames[0], 'written', context) : ''));
  const name = written.find((each) => each !== '') ?? '';
  const isOfMap = earlier.way === 'map' || later.way === 'map';
  return { variable: path ?? (isOfMap ? name.replace(/\[[^\]]*\]$/, '') : name), earlier, later };
}

/**
 * False if an access is the simulator's own. One without a line of the student is, unless labrpc encodes a handler's reply.
 * So is one in our files in the student's packages, whose functions count as own if they inline the student's.
 */
export function isStudents({ earlier, later }: DataRace): boolean {
  return [earlier, later].every(({ frames: [frame], starter }) =>
    frame === undefined ? starter !== 'tester' : !/\/labs_\w+\.go:\d+\)$/.test(frame),
  );
}

function describeAccess(access: Access, context: RaceContext): RacingAccess {
  const { isWrite, isAtomic, goroutine, lockedAt, step, place, callers } = access;
  const { map, origins, framesAt } = context;
  const isOwn = (pc: number) => map.codes[functionAt(pc)] === CODE.own;
  const first = place < 0 ? framesOfSite(~place, context) : place === 0 ? [] : framesAt(place);
  const outer = [...first.slice(1), ...callers.filter(isOwn).flatMap(framesAt)].filter((line) => !WRAPPER.test(line));
  const origin = origins[goroutine] ?? ORIGIN.tester;
  const start = isOwn(origin) ? (framesAt(origin)[0] ?? '') : '';
  const starter = origin === ORIGIN.rpc ? 'rpc' : origin === ORIGIN.timer ? 'timer' : start === '' ? 'tester' : 'go';
  const through = place === 0 ? (starter === 'rpc' ? 'rpc' : 'itself') : wayAt(map, place < 0 ? 0 : (callers[0] ?? 0));
  const locking = lockedAt === 0 ? [] : framesAt(Math.abs(lockedAt));
  const name = nameAt(locking[0], 'locked', context);
  const frames = [...first.slice(0, 1), ...outer];
  return {
    isWrite,
    // `Lock` is atomic, too, but its caller has not asked for that.
    way: isAtomic && through !== 'sync' ? 'atomic' : through,
    goroutine,
    starter,
    lock: lockedAt === 0 ? undefined : { name, isShared: lockedAt < 0 },
    step,
    frames,
    holdAt: (lockedAt === 0 ? frames : locking).map((frame) => siteAbove(frame, map)).find((site) => site !== '') ?? '',
    start: start.replace('at ', 'started by '),
  };
}

/** Go's tables know the functions at a site, and the listing knows its line. */
function framesOfSite(site: number, { map, framesAt }: RaceContext): string[] {
  const { pc = 0, place = '' } = map.sites[site] ?? {};
  const frames = framesAt(pc + 1);
  if (place === '') return frames;
  const { file, line } = placeOf(`(${place})`);
  const offsets = frames.map(placeOf).map((each) => (each.file === file ? each.line - line : Number.POSITIVE_INFINITY));
  // If the tables lack the site's function, their lines are only near its call, and are left out.
  const inlined = [`    at an inlined function (${place})`];
  if (!Number.isFinite(offsets[0])) return inlined;
  // The tables may have a function that is inlined next to the site.
  const offset = offsets.reduce((nearest, each) => (Math.abs(each) < Math.abs(nearest) ? each : nearest));
  const [first = '', ...outer] = frames.slice(offsets.indexOf(offset));
  for (let between = line + Math.min(offset, 0) + 1; between <= line + Math.max(offset, 0); between++)
    if (map.names.declared[`${file}:${between}`] !== undefined) return inlined;
  return [first.replace(PLACE, () => `(${place})`), ...outer];
}

/** The line is NaN for a frame without a place. */
function placeOf(frame: string): { file: string | undefined; line: number } {
  const [, file, line] = /\(([^()]*):(\d+)\)$/.exec(frame) ?? [];
  return { file, line: Number(line) };
}

/** Lines that the search for a site goes up. */
const LINES_MAX = 200;

/** The nearest statement at or above a frame's line, in its function, before which a goroutine can be held. */
function siteAbove(frame: string, { names: { held } }: CodeMap): string {
  const { file, line: start } = placeOf(frame);
  for (let line = start; line > start - LINES_MAX; line--) {
    const site = held[`${file}:${line}`];
    if (site !== undefined) return site;
  }
  return '';
}

function nameAt(frame: string | undefined, role: keyof CodeMap['names'], { map }: RaceContext): string {
  return map.names[role][PLACE.exec(frame ?? '')?.[1] ?? ''] ?? '';
}
