import { known } from '../../base/assert.ts';
import { groupBy } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import type { RacingAccess } from '../../harness/nodes/data-race.ts';
import type { Hold } from '../../harness/nodes/hold.ts';
import type { Moment, RaceLog, SeenRace } from '../../harness/race-log.ts';
import type { Variation } from '../../harness/variation.ts';
import { noDataRace } from '../contract/all-labs.ts';
import type { Action } from './actions/action.ts';
import { type Evidence, evidence, naming } from './failure.ts';
import { counts } from './finding.ts';
import { blamedFirst, lineOf, raceAdvice } from './race-advice.ts';
import { type Ruled, ruled } from './ruled.ts';
import type { Finding } from './test-run.ts';

/** Races reported of one run. */
const RACES_MAX = 30;

/** No scheduler pauses a goroutine for longer. */
const SWAP_MS_MAX = 3_000;

export const NO_DATA_RACE: string = noDataRace.name;

const PROPERTY = {
  kind: 'safety',
  isBeyondCourse: true,
  ...naming(noDataRace),
  reason: 'data race',
} as const;

const BLIND: Finding = {
  ...PROPERTY,
  key: 'blind detector',
  message: 'the race detector does not work with this version of Go',
  expected: 'it finds the known races with which it is tried',
  actual: 'it does not, so nobody has looked for data races in your code',
  hint: '`labs doctor` says which versions of Go work; --no-race runs the tests without the detector',
  atMs: 0,
  event: 0,
  stack: '',
  evidence: [],
};

/** Adds a run's data races to its findings. With `--race`, the first of them fails a run that has no other failure. */
export function withRaces<Run extends Ruled>(run: Run, log: RaceLog | undefined, variation: Variation): Run {
  const found = log?.isBlind ? [BLIND] : byCause(log?.races ?? []).map(raceFinding);
  const [first, ...others] = found;
  if (first === undefined) return run;
  const fails = counts('data race', variation) && (run.status === 'passed' || run.status === 'inconclusive');
  const findings = [...(run.findings ?? []), ...(fails ? others : found)];
  const { reason: _, key: __, ...failure } = first;
  const told = { ...run, ...(findings.length > 0 && { findings }) };
  if (fails) return ruled(told, 'race-counts', { is: first === BLIND ? 'undecided' : 'failed', failure });
  return first === BLIND ? told : ruled(told, 'rule-only-warns');
}

/**
 * One line without its lock races with every line that has it, and the lines of a function usually lack the same lock.
 * So the races that one function is to blame for are one finding.
 */
function byCause(races: readonly SeenRace[]): [key: string, races: SeenRace[]][] {
  return [...groupBy(races, (race) => `data race ${causeOf(race)}`)].slice(0, RACES_MAX);
}

function causeOf(race: SeenRace): string {
  const [blamed, other] = blamedFirst(race);
  const functionOf = ({ frames: [frame = ''] }: RacingAccess) => frame.replace(/:\d+\)$/, ')').trim();
  // labrpc reads a reply when the handler has returned.
  if (blamed.frames.length === 0) return `of a reply ${functionOf(other)}`;
  const isMutual = other.lock === undefined && other.frames.length > 0 && other.way === blamed.way;
  return isMutual && functionOf(other) < functionOf(blamed) ? functionOf(other) : functionOf(blamed);
}

/** Frames for the lines of further races that the first one does not show. */
function furtherLines([first, ...others]: readonly SeenRace[]): string[] {
  const shown = new Set(first && blamedFirst(first).map(lineOf));
  return others.flatMap((race) => {
    const line = lineOf(blamedFirst(race)[0]);
    if (line === '' || shown.has(line) || shown.size >= RACES_MAX) return [];
    shown.add(line);
    return [`    a race of the same kind${race.variable && ` on ${race.variable}`} (${line})`];
  });
}

function raceFinding([key, races]: readonly [string, readonly SeenRace[]]): Finding {
  const race = known(races[0], 'race of a cause');
  const { node, variable, earlier, earlierAt, laterAt } = race;
  const pair = blamedFirst(race);
  const momentOf = (access: RacingAccess) => (access === earlier ? earlierAt : laterAt);
  const swap = swapOf(race);
  const name = variable || 'the same memory';
  const marks = pair.map((access, index): Evidence => {
    const action: Action = { kind: 'accesses', access: describeAccess(access, name) };
    const mark = evidence(index === 0 ? 'mistake' : 'before', { event: momentOf(access).event, node }, action);
    return { ...mark, place: lineOf(access) };
  });
  const both: Action = {
    kind: 'races',
    access: describeAccess(pair[0], name),
    other: describeAccess(pair[1], 'it') + placeOf(pair[1]),
  };
  return {
    ...PROPERTY,
    key,
    race: { cause: key, ...(variable && { object: variable.replace(/\[.*/, '') }), ...(swap && { swap }) },
    message: `a data race${variable && ` on ${variable}`}`,
    expected: 'a lock, a channel or the start of a goroutine orders the two accesses',
    actual: `in ${node.spec.name}, one goroutine ${describeAccess(pair[0], name)}, and another one ${describeAccess(pair[1], 'it')}`,
    hint: raceAdvice(pair),
    ...laterAt,
    stack: [...pair.flatMap((access) => linesOf(access, momentOf(access))), ...furtherLines(races)].join('\n'),
    evidence:
      earlierAt.event === laterAt.event
        ? [{ ...marks[0]!, ...evidence('mistake', { event: laterAt.event, node }, both) }]
        : marks.sort((a, b) => a.event - b.event),
  };
}

/** Holds the goroutine of the earlier access until the later one is over. */
function swapOf({ node, incarnation, earlier: { holdAt: at }, earlierAt, laterAt }: SeenRace): Hold | undefined {
  const fromMs = Math.floor(earlierAt.atMs);
  const ms = earlierAt.event === laterAt.event ? 0 : Math.ceil(laterAt.atMs) - fromMs + 1;
  // A hold names its time by the node's clock.
  const isPossible = at !== '' && ms <= SWAP_MS_MAX && node.clock === undefined;
  return isPossible ? { at, ms, node: node.id, incarnation, fromMs } : undefined;
}

const WAY_WORDS: Partial<Record<RacingAccess['way'], string>> = {
  atomic: ' atomically',
  rpc: ' through an RPC',
  gob: ' through gob',
  print: ' to print it',
};

/** `reads rf.log[3] through an RPC without a lock` */
export function describeAccess({ isWrite, way, lock, isLockUnknown }: RacingAccess, name: string): string {
  const held = lock === undefined ? 'without a lock' : `while it holds ${lock.name || 'a lock'}`;
  const verb = way === 'channel' ? (isWrite ? 'closes' : 'sends on') : isWrite ? 'writes' : 'reads';
  const how = isWrite && way === 'print' ? '' : (WAY_WORDS[way] ?? '');
  if (isLockUnknown) return `${verb} ${name}${how}`;
  return `${verb} ${name}${how} ${held}${lock?.isShared ? ' for reading' : ''}`;
}

function placeOf(access: RacingAccess): string {
  const line = lineOf(access);
  return line === '' ? '' : ` (${line.slice(line.lastIndexOf('/') + 1)})`;
}

const STARTER_WORDS: Readonly<Record<RacingAccess['starter'], string>> = {
  go: '',
  tester: ', called by the tester,',
  rpc: ', an RPC handler,',
  timer: ', started by time.AfterFunc,',
};

function linesOf(access: RacingAccess, { atMs, event }: Moment): string[] {
  const { goroutine, starter, frames, start } = access;
  const when = `at ${showNumber(atMs)} ms, event ${showNumber(event)}`;
  return [
    `goroutine ${goroutine}${STARTER_WORDS[starter]} ${describeAccess(access, 'it')} (${when})`,
    ...frames,
    start,
  ];
}
