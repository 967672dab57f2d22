import type { History, Operation } from '../../../../src/checker/history.ts';
import { isCausal } from './causes.ts';
import { byNothing, byRealTime, bySession, type Precedes } from './executions.ts';
import { hasSnapshots, isSerial } from './orders.ts';
import { isFreeOf } from './phenomena.ts';
import { keepsGuarantee } from './sessions.ts';
import { hasLines, keepsRecords, keepsWatches } from './systems.ts';

const changes = ({ accesses }: Operation): boolean => accesses.length === 0 || accesses.some(({ op }) => op !== 'read');
const byZooKeeper: Precedes = (a, b) => bySession(a, b) || (changes(a) && changes(b) && byRealTime(a, b));

/** Each level as its paper defines it, decided by trying everything. This folder takes only types from the checker. */
export const DEFINITIONS: Readonly<Record<string, (history: History) => boolean>> = {
  linearizability: (history) => isSerial(history, byRealTime),
  'strict-serializability': (history) => isSerial(history, byRealTime),
  'strong-session-serializability': (history) => isSerial(history, bySession),
  serializability: (history) => isSerial(history, byNothing),
  'repeatable-read': (history) => isSerial(history, byNothing),
  'strong-snapshot-isolation': (history) => hasSnapshots(history, byRealTime),
  'strong-session-snapshot-isolation': (history) => hasSnapshots(history, bySession),
  'snapshot-isolation': (history) => hasSnapshots(history, byNothing),
  'strong-read-committed': (history) => isFreeOf('G1', history, byRealTime),
  'strong-session-read-committed': (history) => isFreeOf('G1', history, bySession),
  'read-committed': (history) => isFreeOf('G1', history, byNothing),
  'strong-read-uncommitted': (history) => isFreeOf('G0', history, byRealTime),
  'strong-session-read-uncommitted': (history) => isFreeOf('G0', history, bySession),
  'read-uncommitted': (history) => isFreeOf('G0', history, byNothing),
  'fifo-client-order': (history) => isSerial(history, byZooKeeper),
  'sequential-consistency': (history) => isSerial(history, bySession),
  'causal-plus': (history) => isCausal(history, 'CCv'),
  'causal-consistency': (history) => isCausal(history, 'CC'),
  'read-your-writes': (history) => keepsGuarantee(history, 'write', 'read'),
  'monotonic-reads': (history) => keepsGuarantee(history, 'read', 'read'),
  'monotonic-writes': (history) => keepsGuarantee(history, 'write', 'write'),
  'writes-follow-reads': (history) => keepsGuarantee(history, 'read', 'write'),
  'watches-first': keepsWatches,
  'fork-consistency': hasLines,
  'record-append': keepsRecords,
};
