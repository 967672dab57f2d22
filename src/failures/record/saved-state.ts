import { readJson } from '../../testkit/lab-test/observed-run/read-json.ts';
import { type Json, oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { answeredCalls, commandOfEntry, numberIn, raftCalls, termOfEntry } from './raft-calls.ts';
import { readGob } from './read-gob.ts';

/** An entry of a server's log. */
export interface LogEntry {
  index: number;
  term: number;
  command: Json;
}

/** The state that a server has saved. */
export interface SavedState {
  /** Everything but the log. */
  fields: ReadonlyMap<string, Json>;
  /** The log's name in the state; undefined: nothing there looks like a log. */
  logName: string | undefined;
  log: readonly LogEntry[];
  /** The last index that a snapshot has taken the place of; 0: none. */
  snapshotIndex: number;
  /** The length of a state that is neither JSON nor gob. */
  opaqueLength: number | undefined;
}

type Field = [name: string, value: Json];

/** Fields that say up to which index the log has become a snapshot. */
const SNAPSHOT_INDEX = /^(last(Included?|Snapshot)|snap(shot)?(Last)?)(Index|Idx)$/i;
/** So many saved states are compared with what their servers did, to learn how a program saves. */
const SAMPLES = 8;
/** A longer state is not read. */
const STATE_CHARS_MAX = 1_000_000;

/** The state that a server had saved after an event, in JSON or in Go's gob. */
export function stateAt(run: RecordedRun, node: number, event: number): SavedState {
  const text = run.savedAt(node, event);
  const read = fieldsOf(text);
  const meanings = meaningsOf(run);
  const all = (read ?? []).map(([name, value]): Field => [(isUnnamed(name) && meanings.get(name)) || name, value]);
  const [logName, entries = []] = all.find(isLog) ?? [];
  const [, included = 0] =
    read?.find(([name]) => SNAPSHOT_INDEX.test(name)) ??
    read?.find(([name]) => meanings.get(name) === 'lastIncludedIndex') ??
    [];
  return {
    fields: new Map(all.filter(([name]) => name !== logName)),
    logName,
    ...logOf(entries as readonly Json[], Number(included), headOf(run).isKept),
    opaqueLength: read === undefined ? text.length : undefined,
  };
}

/** The fields of a state. Values without a name are called `value 1`, `value 2` and so on. */
function fieldsOf(text: string): Field[] | undefined {
  if (text.length > STATE_CHARS_MAX) return undefined;
  const json = /^[[{]/.test(text) ? readJson(text) : '';
  const values: readonly Json[] | undefined =
    typeof json === 'string' ? readGob(text) : Array.isArray(json) ? json : [json];
  if (values === undefined) return undefined;
  const fields: Field[] = [];
  // Some programs save one entry after the other.
  const loose: Json[] = [];
  let unnamed = 0;
  for (const value of values) {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      // In gob, a list of pairs is a map.
      const isMap = typeof json === 'string' && Array.isArray(value) && value.some(Array.isArray);
      fields.push([!isMap && isLog(['log', value]) ? 'log' : `value ${++unnamed}`, value]);
    } else if (values.length > 1 && numberIn(value, 'term') >= 0 && !Object.entries(value).some(isLog))
      loose.push(value);
    else for (const named of Object.entries(value)) fields.push(named);
  }
  return loose.length > 0 ? [...fields, ['log', loose]] : fields;
}

/**
 * Gob saves numbers without their names, and programs choose their own names and order. So a number means what it was equal to
 * whenever servers voted or took a snapshot.
 */
const meaningsOf = oncePerRun((run): ReadonlyMap<string, string> => {
  const votes = spread(answeredCalls(run).filter(({ kind, isAccepted }) => kind === 'vote' && isAccepted));
  const candidacies = spread(raftCalls(run).filter(({ kind }) => kind === 'vote'));
  const moments = [
    ...votes.map((call) => ({ node: call.to, event: call.replied, call })),
    ...candidacies.map((call) => ({ node: call.from, event: call.sent, call })),
  ];
  const snapshots = run.record.steps.flatMap(({ node, event, call, observes = [], persists = [] }) => {
    if (persists.every(({ snapshot }) => snapshot === undefined)) return [];
    const args = call?.method === 'snapshot' ? run.value(call.args) : null;
    const value = Array.isArray(args) ? Number(args[0]) : numberIn(run.value(observes.at(-1)?.value), 'index');
    return value > 0 ? [{ node, event, value }] : [];
  });
  const sightings = {
    currentTerm: moments.map((moment) => ({ ...moment, value: moment.call.term })),
    votedFor: moments.map((moment) => ({ ...moment, value: numberIn(run.value(moment.call.args), 'candidateId') })),
    lastIncludedIndex: spread(snapshots),
  };
  const names = new Map<string, string>();
  for (const [meaning, list] of Object.entries(sightings)) {
    const matches = new Map<string, number>();
    for (const { node, event, value } of list) {
      for (const [name, saved] of fieldsOf(run.savedAt(node, event)) ?? []) {
        if (saved === value && !names.has(name)) matches.set(name, (matches.get(name) ?? 0) + 1);
      }
    }
    const [best, second] = [...matches].sort(([, a], [, b]) => b - a);
    // A saved `lastApplied` equals the snapshot's index whenever a snapshot is taken.
    if (best === undefined || (best[1] === second?.[1] && !isUnnamed(best[0]))) continue;
    if (best[1] * 2 >= list.length) names.set(best[0], meaning);
  }
  return names;
});

/** Many programs keep an empty entry in front of the log, which later stands for the end of the snapshot. */
const headOf = oncePerRun((run) => {
  const first = run.record.steps.find(({ persists }) => persists !== undefined);
  const log = first && fieldsOf(run.savedAt(first.node, first.event))?.find(isLog)?.[1];
  return { isKept: Array.isArray(log) && termOfEntry(log[0]) <= 0 };
});

function isUnnamed(name: string): boolean {
  return name.startsWith('value ');
}

function spread<Item>(items: readonly Item[]): Item[] {
  return items.filter((_item, place) => place % Math.ceil(items.length / SAMPLES) === 0);
}

/** A list of entries that have a term. An empty list counts if it is called log. */
function isLog([name, value]: Field): boolean {
  if (!Array.isArray(value) || isUnnamed(name)) return false;
  return value.length === 0 ? /log|entries/i.test(name) : value.every((entry) => !Number.isNaN(termOfEntry(entry)));
}

function logOf(
  entries: readonly Json[],
  included: number,
  hasHead: boolean,
): Pick<SavedState, 'log' | 'snapshotIndex'> {
  const rest = entries.slice(hasHead ? 1 : 0);
  // Entries that know their index say more than a field whose name is a guess.
  const own = rest.length > 0 ? numberIn(rest[0], 'index') - 1 : numberIn(entries[0], 'index');
  const snapshotIndex = own > 0 ? own : Math.max(0, included);
  const log = rest.map((entry, place) => ({
    index: snapshotIndex + place + 1,
    term: termOfEntry(entry),
    command: commandOfEntry(entry),
  }));
  return { log, snapshotIndex };
}
