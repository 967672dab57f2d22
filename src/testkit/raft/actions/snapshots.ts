// What a Raft server does with snapshots.

import type { NodeName } from '../../lab-test/observations/kind.ts';

/** The data of a snapshot. No service has handed `foreign` data to Raft. */
export type SnapshotData = 'empty' | 'foreign' | { upTo: number };

function showData(data: SnapshotData): string {
  if (data === 'empty') return 'an empty snapshot';
  return data === 'foreign' ? 'data that no service has created' : `the snapshot up to index ${data.upTo}`;
}

export const SNAPSHOT_ACTIONS = {
  'withholds-snapshot': ({ index, follower }: { index: number; follower: NodeName }) =>
    `has discarded its log up to index ${index}, and sends no snapshot to ${follower}, which lacks that entry`,
  'keeps-saved-log': ({ index, isTrimmed }: { index: number; isTrimmed: boolean }) =>
    `gets a snapshot up to index ${index} from its service, and ${isTrimmed ? 'trims its log, but ' : ''}its saved state does not get smaller`,
  'sends-no-snapshot': ({ follower, rpc }: { follower: NodeName; rpc: string }) =>
    `sends ${follower} no snapshot, although its ${rpc} for the oldest entries that it has are rejected`,
  'sends-snapshot-end': ({ rpc, index, term }: { rpc: string; index: number; term: number }) =>
    `sends ${rpc} with index ${index} with term ${term}`,
  'sends-earlier-snapshot': ({ rpc, sent, own }: { rpc: string; sent: number; own: number }) =>
    `sends ${rpc} up to index ${sent}, although it has a snapshot up to index ${own}`,
  'sends-that-snapshot': () => 'sends that snapshot',
  'delivers-that-snapshot': () => 'delivers that snapshot to its service',
  'delivers-wrong-snapshot': ({ data, index }: { data: SnapshotData; index: number }) =>
    `delivers ${showData(data)} to its service as the snapshot up to index ${index}`,
  'trims-at-other-index': ({ taken, index }: { taken: number; index: number }) =>
    `gets a snapshot up to index ${taken} from its service, and trims its log up to index ${index}`,
  'forgets-snapshot': ({ variable, value }: { variable: string; value: string }) =>
    `restarts with ${variable} ${value}, although it held the saved snapshot before`,
  'leaves-old-snapshot': ({ index, data }: { index: number; data: SnapshotData }) =>
    `saves a log that begins after index ${index}, but leaves ${showData(data)} on the disk`,
  'replaces-snapshot': ({ index, data }: { index: number; data: SnapshotData }) =>
    `replaces its saved snapshot up to index ${index} with ${showData(data)}`,
  'sends-other-index': ({
    rpc,
    field,
    index,
    data,
  }: {
    rpc: string;
    field: string;
    index: number;
    data: SnapshotData;
  }) => `sends ${rpc} with ${field} ${index}, although it has saved ${showData(data)}`,
  'sends-other-data': ({ rpc, index }: { rpc: string; index: number }) =>
    `sends ${rpc} with other data than its saved snapshot up to index ${index}`,
  'drops-entries-for-snapshot': ({ index, last, log }: { index: number; last: number; log: string }) =>
    `takes a snapshot up to index ${index}, and drops the entries up to index ${last} from ${log}`,
  'keeps-wrong-snapshot-term': ({
    index,
    variable,
    kept,
    term,
  }: {
    index: number;
    variable: string;
    kept: number;
    term: number;
  }) => `trims its log up to index ${index} with ${variable} ${kept}, although that entry has term ${term}`,
  'uses-snapshot-term': ({
    isSender,
    rpc,
    field,
    term,
    index,
  }: {
    isSender: boolean;
    rpc: string;
    field: string | undefined;
    term: number;
    index: number;
  }) => `${isSender ? 'sends' : 'rejects'} ${rpc} with ${field} ${term} for index ${index}`,
  'accepts-old-snapshot': ({ index, applied }: { index: number; applied: number }) =>
    `accepts a snapshot up to index ${index}, although it has applied index ${applied}`,
  'saves-without-snapshot': () => 'saves its state without its snapshot',
  'saves-snapshot': () => 'saves a snapshot',
  'takes-incomplete-snapshot': ({ index }: { index: number }) =>
    `takes a snapshot up to index ${index} that lacks the value written at that index; its next snapshot has it`,
  'applies-beside-snapshot': ({ index, isEarly, upTo }: { index: number; isEarly: boolean; upTo: number }) =>
    `applies index ${index} ${isEarly ? 'before' : 'after'} its service has installed the snapshot up to index ${upTo}`,
  'gets-snapshot': ({ upTo }: { upTo: number }) => `gets a snapshot up to index ${upTo}`,
  'restarts-from-snapshot': () => 'restarts from a snapshot',
  'applies-after-gap': ({ index }: { index: number }) =>
    `applies index ${index} first, which does not follow its snapshot`,
  'applies-snapshot': ({ index }: { index: number }) => `applies a snapshot that ends at index ${index}`,
};
