import type { Change } from '../../harness/nodes/variables/changes.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import { oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import {
  applyChange,
  fieldsOf,
  noVariables,
  overlaps,
  type Path,
  type Variable,
  VariableHistory,
  variableAt,
} from '../own-code/variable.ts';
import { hasAllChanges, hasVariables } from '../record/completeness.ts';
import { answeredCalls, groupOf, numberIn, type RaftCall, raftCalls, raftGroups } from '../record/raft-calls.ts';
import { SlicedRun } from '../slice/sliced-run.ts';

/** A moment at which a message tells something about one of a server's variables. */
interface Sample {
  node: number;
  event: number;
  fits(variable: Variable): boolean;
}

const SAMPLES = 8;
const MEANINGS = ['currentTerm', 'votedFor', 'log', 'commitIndex', 'nextIndex', 'matchIndex', 'snapshotIndex'] as const;
type Meaning = (typeof MEANINGS)[number];
/** A variable that flows into the field of its meaning gains this share of the samples: a bug makes it fit fewer of them. */
const FLOW_SHARE = 0.7;

type Meanings = Partial<Record<Meaning | 'snapshotTerm', Path | undefined>>;

const historyOf = oncePerRun((run) => new VariableHistory(run.record));

/**
 * The student's variables that have the meanings of Figure 2, learned from their values and from the fields of messages that they flow into. A meaning is undefined if no
 * variable has it, or nobody has looked at the code.
 */
export const raftVariables = oncePerRun((run): Meanings => {
  if (run.record.code === undefined) return {};
  const accepted = answeredCalls(run).filter(({ isAccepted }) => isAccepted);
  const stored = accepted.filter(({ entries }) => entries.length > 0);
  const votes = raftCalls(run).filter(({ kind }) => kind === 'vote');
  const granted = votes.filter(({ isAccepted }) => isAccepted);
  const is = (value: number) => (variable: Variable | undefined) => variable?.text === String(value);
  const samples = {
    currentTerm: run.record.steps.flatMap(({ node, event, role }) =>
      role ? { node, event, fits: is(role.term) } : [],
    ),
    // A candidate's own id fits its vote, too, so half of the samples are of voters.
    votedFor: [...spread(votes, SAMPLES / 2), ...spread(granted, SAMPLES / 2)].map(
      ({ from, to, sent, replied = 0, isAccepted }) => ({
        ...(isAccepted ? { node: to, event: replied } : { node: from, event: sent }),
        fits: is(positionOf(run, from)),
      }),
    ),
    log: stored.map(({ to, replied, arrived }) => ({
      node: to,
      event: replied,
      fits: ({ text, writer, parts }: Variable) =>
        text === 'list' && writer.event >= arrived && parts?.get('[0]')?.parts !== undefined,
    })),
    commitIndex: raftCalls(run)
      .filter(({ leaderCommit }) => leaderCommit >= 0)
      .map(({ from, sent, leaderCommit, names }) => ({
        node: from,
        event: sent,
        fits: is(leaderCommit + names.commitZero),
      })),
    matchIndex: stored.flatMap((call) => {
      const fits = (variable: Variable) => is(call.lastIndex + call.zero)(variable.parts?.get(slotOf(run, call)));
      return call.returned === undefined ? [] : { node: call.from, event: call.returned, fits };
    }),
    nextIndex: stored.map((call) => ({
      node: call.from,
      event: call.sent,
      fits: (variable: Variable) => is(call.index + call.zero + 1)(variable.parts?.get(slotOf(run, call))),
    })),
    snapshotIndex: run.record.steps.flatMap((step) => {
      const { node, event, persists } = step;
      const index = persists && snapshotTakenIn(run, step)?.index;
      return index ? { node, event, fits: (each: Variable) => is(index)(each) && each.writer.event === event } : [];
    }),
  };
  const learned: Meanings = {};
  const flows = flowsOf(run);
  for (const meaning of MEANINGS)
    learned[meaning] = learn(run, samples[meaning], { meaning, learned, flows: flows[meaning] ?? [] });
  return { ...learned, snapshotTerm: termBeside(run, learned.snapshotIndex, flows.snapshotTerm ?? []) };
});

/** By meaning: the variables from which the last requests have the fields that stand for it. */
function flowsOf(run: RecordedRun): Partial<Record<keyof Meanings, Path[]>> {
  if (!(run instanceof SlicedRun)) return {};
  const behind = (kind: RaftCall['kind'], meaning: 'term' | 'commit' | 'index' | 'logTerm') => {
    const calls = raftCalls(run).filter(
      (each) => each.kind === kind && each.sent < (run.record.code?.fullAt ?? Number.POSITIVE_INFINITY),
    );
    return spread(calls).flatMap((call) =>
      call.names[meaning] === undefined ? [] : run.variablesBehind(call, call.names[meaning]),
    );
  };
  return {
    currentTerm: behind('vote', 'term'),
    log: behind('append', 'logTerm'),
    commitIndex: behind('append', 'commit'),
    nextIndex: behind('append', 'index'),
    snapshotIndex: [...behind('snapshot', 'index'), ...behind('vote', 'index')],
    snapshotTerm: [...behind('snapshot', 'logTerm'), ...behind('append', 'logTerm'), ...behind('vote', 'logTerm')],
  };
}

/** The number beside the snapshot's index that goes into requests as a term, and changes only with that index. The program need not have it. */
function termBeside(run: RecordedRun, index: Path | undefined, flows: readonly Path[]): Path | undefined {
  const changes = ({ changes = [] }: RecordedStep, path: Path) => changes.some(([changed]) => overlaps(changed, path));
  return flows.find(
    (path) =>
      index !== undefined &&
      path.length === index.length &&
      overlaps(path, index.slice(0, -1)) &&
      path.at(-1) !== index.at(-1) &&
      run.record.steps.every((step) => !changes(step, path) || changes(step, index)) &&
      run.record.steps.some((step) => step.told !== 'boot' && changes(step, path)),
  );
}

function spread<Item>(all: readonly Item[], most = SAMPLES): Item[] {
  return all.filter((_item, place) => (all.length - 1 - place) % Math.ceil(all.length / most) === 0);
}

type TakenSnapshot = { index: number; data: string | number };

/** The snapshots that a service hands to Raft in a step. A student's service tells only the length of their data. */
export function snapshotsTakenIn(run: RecordedRun, { call, observes = [] }: RecordedStep): TakenSnapshot[] {
  const args = call?.method === 'snapshot' ? run.value(call.args) : null;
  if (Array.isArray(args)) return [{ index: Number(args[0]), data: bytesOf(String(args[1])) }];
  return observes
    .filter(({ topic }) => topic === 'snapshot')
    .map(({ value }) => ({ index: numberIn(run.value(value), 'index'), data: numberIn(run.value(value), 'length') }));
}

/** The last of them. */
export function snapshotTakenIn(run: RecordedRun, step: RecordedStep): TakenSnapshot | undefined {
  return snapshotsTakenIn(run, step).at(-1);
}

/** Go's bytes are escaped in the arguments of a call, but on a disk each of them is one character. */
function bytesOf(shown: string): string {
  const text = shown.replaceAll(/⟨U\+([\dA-F]{4,5})⟩/g, (_, code) => String.fromCodePoint(Number.parseInt(code, 16)));
  if (!text.includes('\0') || /…( \(.* shown\))?$/.test(text)) return shown;
  // A byte that is no part of a UTF-8 character is a lone surrogate.
  return text.replaceAll(/[^\0-\x7f]/gu, (character) =>
    /[\udc80-\udcff]/u.test(character)
      ? String.fromCharCode(character.charCodeAt(0) & 0xff)
      : Buffer.from(character).toString('latin1'),
  );
}

export function hasSnapshots({ record }: RecordedRun): boolean {
  return record.steps.some(savesSnapshot);
}

function savesSnapshot({ persists = [] }: RecordedStep): boolean {
  return persists.some(({ snapshot }) => snapshot !== undefined);
}

/**
 * The steps of Raft servers, each with the variables of its server's log and snapshot after it. The next step changes these in
 * place.
 */
export function* withVariables(run: RecordedRun): Generator<[RecordedStep, Variable]> {
  const { log, snapshotIndex, snapshotTerm } = raftVariables(run);
  const kept = [log, snapshotIndex, snapshotTerm].filter((path) => path !== undefined);
  const roots = new Map(raftGroups(run).flatMap((servers) => servers.map((node) => [node, noVariables()])));
  for (const step of run.record.steps) {
    if (run.record.code !== undefined && !hasAllChanges(run, step.event)) return;
    if (step.told === 'boot' && roots.has(step.node)) roots.set(step.node, noVariables());
    const root = roots.get(step.node);
    if (root === undefined) continue;
    for (const change of step.changes ?? [])
      if (kept.some((path) => overlaps(path, change[0]))) applyChange(root, change, step.event);
    yield [step, root];
  }
}

/** NaN unless the variable exists and holds a number. */
export function numberAt(root: Variable, path: Path | undefined): number {
  return Number(path && variableAt(root, path)?.text);
}

/** The variable that fits the most samples. Its flow into a message decides between those that fit about as well. */
function learn(
  run: RecordedRun,
  all: readonly Sample[],
  { meaning, learned, flows }: { meaning: Meaning; learned: Meanings; flows: readonly Path[] },
): Path | undefined {
  const [samples, { log }] = [spread(all.filter(({ node, event }) => hasVariables(run, node, event))), learned];
  const taken = Object.values(learned).map((path) => showPath(path ?? []));
  const scores = new Map<string, { path: Path; score: number }>();
  for (const { node, event, fits } of samples) {
    const root = historyOf(run).at(node, event);
    // The first element of a log may hold the index of the snapshot.
    const head = meaning === 'snapshotIndex' && log ? [...log, '[0]'] : undefined;
    const inHead = [...((head && variableAt(root, head)?.parts) ?? [])].map(
      ([name, part]) => [[...(head ?? []), name], part] as const,
    );
    for (const [path, variable] of [...fieldsOf(root), ...inHead]) {
      const [isFit, name] = [fits(variable), showPath(path)];
      const isList = variable.text === 'list' || variable.text === 'map';
      // Both lists of a leader have an element for each server.
      const next = meaning === 'matchIndex' && learned.nextIndex && variableAt(root, learned.nextIndex);
      if (next && variable.text === 'list' && variable.parts?.size !== next.parts?.size) continue;
      const isShaped = isList === ['log', 'nextIndex', 'matchIndex'].includes(meaning);
      const isFlowing = isShaped && flows.some((each) => each.length >= path.length && overlaps(each, path));
      if ((!isFit && !isFlowing) || taken.includes(name)) continue;
      const share = isFlowing ? FLOW_SHARE : 0;
      scores.set(name, {
        path,
        score: (scores.get(name)?.score ?? share * samples.length + nearness(path, log)) + Number(isFit),
      });
    }
  }
  const [best, second] = [...scores.values()]
    .filter(({ path }) => meaning !== 'snapshotIndex' || changesWithSnapshots(run, path))
    .sort((a, b) => b.score - a.score);
  return best !== undefined && best.score !== second?.score && best.score * 3 >= samples.length ? best.path : undefined;
}

/**
 * The index of a snapshot changes in no more steps than those that boot, or deal with a snapshot. A counter of applied commands may
 * equal that index whenever a snapshot is taken, but usually changes far more often.
 */
function changesWithSnapshots(run: RecordedRun, path: Path): boolean {
  const { steps } = run.record;
  const arrivals = new Set(raftCalls(run).map(({ kind, arrived }) => (kind === 'snapshot' ? arrived : undefined)));
  // If its message does not look like InstallSnapshot, a received snapshot still shows when it is saved or delivered.
  const isOccasion = (step: RecordedStep) =>
    step.told === 'boot' ||
    arrivals.has(step.event) ||
    step.installs ||
    savesSnapshot(step) ||
    snapshotTakenIn(run, step);
  const isChanged = ([changed]: Change) => changed.length === path.length && overlaps(changed, path);
  return steps.filter(({ changes }) => changes?.some(isChanged)).length <= steps.filter(isOccasion).length;
}

/** Less than one sample, and greater for a variable that is nearer to the log. A service may have a copy of Raft's variable. */
function nearness(path: Path, log: Path = []): number {
  const depth = log.findIndex((segment, place) => segment !== path[place]);
  return Math.max(0, depth) / 10;
}

/** A server's variable after an event; undefined if the record does not know it. */
export function valueAt(run: RecordedRun, node: number, event: number, path: Path | undefined): Variable | undefined {
  return path && hasVariables(run, node, event) ? variableAt(historyOf(run).at(node, event), path) : undefined;
}

/** The segment of the leader's lists that stands for the receiver of a call: `[2]`. */
export function slotOf(run: RecordedRun, { to }: Pick<RaftCall, 'to'>): string {
  return `[${positionOf(run, to)}]`;
}

/** `matchIndex` of `rf.matchIndex`. */
export function lastName(path: Path): string {
  return showPath(path.slice(-1));
}

function positionOf(run: RecordedRun, node: number): number {
  return groupOf(run, node).indexOf(node);
}
