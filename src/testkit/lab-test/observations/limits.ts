// Amounts that are over or under a limit: of messages, of saved data, and of things that a lab demands.

import { Disk } from '../../../harness/storage/disk.ts';
import { lastIndexIn } from '../../raft/observations/raft-queries.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import { kind, type NodeName, type Words } from './kind.ts';
import { endedCalls, idsOf, isCut, savedSnapshot } from './queries.ts';

type SavedPart = 'state' | 'snapshot' | 'both';

/** The most that a node can have saved. A text that the record has cut may have had any length. */
function savedBytes(run: RecordedRun, name: NodeName, part: SavedPart): number {
  const sizes = idsOf(run, name).map((id) => {
    const disk = new Disk();
    disk.write(part === 'snapshot' ? '' : run.savedAt(id, Infinity), part === 'state' ? '' : savedSnapshot(run, id));
    return isCut(disk.state) || isCut(disk.snapshot) ? Infinity : disk.stateSizeBytes + disk.snapshotSizeBytes;
  });
  return Math.max(0, ...sizes);
}

/** Counts the snapshots that have certainly taken a server forward. After a restart, nobody sees where it begins. */
function countInstalls({ record }: RecordedRun): number {
  const reached = new Map<number, number>();
  let count = 0;
  for (const { node, isRestart, installs = [], applies = [] } of record.steps) {
    if (isRestart) reached.set(node, Infinity);
    const before = lastIndexIn(applies, reached.get(node));
    if (installs.some(({ index }) => index > before)) count++;
    reached.set(node, lastIndexIn(installs, before));
  }
  return count;
}

/** The different names with which the lab's glue has reported something. */
function namesIn({ record }: RecordedRun, topic: string): string[] {
  const sightings = record.steps.flatMap(({ observes = [] }) => observes.filter((each) => each.topic === topic));
  return [...new Set(sightings.map(({ value }) => record.texts[value] ?? ''))];
}

/** The things of which a lab demands a least number, and how many of them a run certainly has. */
const DEMANDED = {
  'installed snapshots': countInstalls,
  'puts that returned ErrMaybe': (run: RecordedRun) =>
    endedCalls(run, 'put').filter(({ result }) => result === '"ErrMaybe"').length,
  'files given to map': (run: RecordedRun, among: readonly string[]) => {
    const mapped = namesIn(run, 'map-end');
    return among.filter((path) => mapped.includes(JSON.stringify(path))).length;
  },
  'keys given to reduce': (run: RecordedRun) => namesIn(run, 'reduce-begin').length,
};

export type Demanded = keyof typeof DEMANDED;

/** The traffic after an event, in RPCs that have arrived unless it says otherwise. */
type Traffic = { since: number; count: number; most: number } & (
  | { measure: 'first election' | 'idle second' }
  | { measure: 'commands'; commands: number }
  | { measure: 'bytes'; commands: number; commandBytes: number }
  /** Equal requests count once. */
  | { measure: 'catch-up'; node: NodeName }
);

function trafficWords(seen: Traffic): Words {
  const { count, most } = seen;
  const actual = `${count}`;
  switch (seen.measure) {
    case 'first election':
      return {
        message: `${count === 0 ? 'no' : 'too many'} RPCs to elect the first leader`,
        expected: `between 1 and ${most}`,
        actual,
      };
    case 'idle second':
      return {
        message: 'too many RPCs while the cluster is idle',
        expected: `at most ${most} in an idle second`,
        actual,
      };
    case 'commands':
      return { message: `too many RPCs for ${seen.commands} commands`, expected: `at most ${most}`, actual };
    case 'catch-up':
      return {
        message: `${seen.node} took too many RPCs to catch up`,
        expected: `at most ${most} different requests to it`,
        actual,
      };
    case 'bytes':
      return {
        message: 'the servers sent too many bytes',
        expected: `at most ${most} bytes for ${seen.commands} commands of ${seen.commandBytes} bytes`,
        actual: `${count} bytes, which is ${(count / (seen.commands * seen.commandBytes)).toFixed(1)} times the size of the commands`,
      };
  }
}

/** The most that the record allows. */
function measureTraffic(seen: Traffic, run: RecordedRun): number {
  const { messages, texts } = run.record;
  const arrivals = messages.filter(({ arrived = 0 }) => arrived > seen.since);
  if (seen.measure === 'catch-up')
    return new Set(arrivals.filter(({ to }) => run.name(to) === seen.node).map(({ args }) => args)).size;
  if (seen.measure !== 'bytes') return arrivals.length;
  const size = (event: number | undefined, id = -1) => {
    const text = ((event ?? 0) > seen.since && texts[id]) || '';
    return isCut(text) ? Infinity : Buffer.byteLength(text);
  };
  return messages.reduce((sum, { sent, args, replied, value }) => sum + size(sent, args) + size(replied, value), 0);
}

export const LIMITS = {
  'wrong-traffic': kind<Traffic>({
    words: trafficWords,
    holdsIn: (seen, run) =>
      seen.count === 0
        ? measureTraffic(seen, run) === 0
        : seen.count > seen.most && measureTraffic(seen, run) >= seen.count,
  }),

  /** Of one node, or of several together. */
  'saves-too-much': kind<{
    nodes: NodeName[];
    part: SavedPart;
    bytes: number;
    mostBytes: number;
    maxRaftState?: number;
  }>({
    words: ({ nodes, part, bytes, mostBytes, maxRaftState }) => {
      const owner = nodes.length === 1 ? nodes[0] : `the ${nodes.length} servers together`;
      const messages = {
        state: `the persisted Raft state of ${owner} is too large`,
        snapshot: `the snapshots of ${owner} are too large`,
        both: `the snapshots and Raft states of ${owner} are too large`,
      };
      if (maxRaftState !== undefined && maxRaftState < 0) {
        return {
          message: `${owner} took a snapshot although snapshots are turned off`,
          expected: 'no snapshot, since maxRaftState is −1',
          actual: `a snapshot of ${bytes} bytes`,
        };
      }
      return {
        message: messages[part],
        expected: `at most ${mostBytes} bytes${maxRaftState === undefined ? '' : ` of Raft state: maxRaftState is ${maxRaftState}`}`,
        actual: `${bytes} bytes`,
      };
    },
    holdsIn: ({ nodes, part, bytes, mostBytes }, run) =>
      bytes > mostBytes && nodes.reduce((sum, name) => sum + savedBytes(run, name, part), 0) >= bytes,
  }),

  /** `stateBytes` is the largest of their Raft states. */
  'no-snapshot': kind<{ nodes: NodeName[]; stateBytes: number; maxRaftState?: number }>({
    words: ({ nodes, stateBytes, maxRaftState }) => ({
      message: nodes.length === 1 ? `${nodes[0]} has no saved snapshot` : 'no server has a saved snapshot',
      expected:
        maxRaftState === undefined
          ? 'a saved snapshot and a trimmed log'
          : `a snapshot once Raft’s state reaches maxRaftState, which is ${maxRaftState} bytes`,
      actual: `no snapshot, and ${nodes.length === 1 ? '' : 'up to '}${stateBytes} bytes of Raft state`,
    }),
    holdsIn: ({ nodes, stateBytes }, run) =>
      nodes.every((name) => idsOf(run, name).some((id) => savedSnapshot(run, id) === '')) &&
      nodes.some((name) => savedBytes(run, name, 'state') >= stateBytes),
  }),

  /** `among`: the names of the things that count, unless all do. */
  'too-few': kind<{ what: Demanded; count: number; least: number; among?: readonly string[] }>({
    words: ({ what, count, least }) => ({
      message: `the test counted fewer ${what} than the lab requires`,
      expected: `${least} or more ${what}`,
      actual: `${count}`,
    }),
    holdsIn: ({ what, count, least, among = [] }, run) => count < least && DEMANDED[what](run, among) <= count,
  }),
};
