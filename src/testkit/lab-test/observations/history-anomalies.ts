// The ways in which a history of a key/value service can fail to be linearizable.

import type { KvOperation } from '../../../checker/kv-history.ts';
import { wrongRead } from '../../../checker/wrong-read.ts';
import {
  type Access,
  type Accesses,
  hasPair,
  isLinearizable,
  isPut,
  isRejected,
  mayLack,
  type Op,
  othersOf,
  precedes,
  textOf,
  valueIn,
  valueLeft,
  versionFound,
  versionLeft,
  versionRead,
} from './accesses.ts';
import { aCall } from './calls.ts';

export interface Anomaly {
  /** `by` is the method whose result is wrong. */
  message: string | ((by: Op) => string);
  expected: string;
  /** The condition that the message states. It may also hold in a legal history, if texts repeat. */
  isShownBy(accesses: Accesses): boolean;
}

const REFLECTS_WRITES = 'every get reflects the writes that completed before it was called';

/** Tells whether a read has the text of an append behind that of a put which was called after the append had returned. */
function outlivesPut(accesses: Accesses, read: Access, append: Access): boolean {
  const value = valueIn(read) ?? '';
  const replaces = (put: Access) => isPut(put) && precedes(append, put) && value.startsWith(textOf(put));
  return append.input.op === 'append' && value.includes(textOf(append)) && othersOf(accesses, append).some(replaces);
}

/** An append may return the old value, so it can show its own text. */
function hasTextTwice(read: Access, append: Access): boolean {
  const [value = '', text] = [valueIn(read), textOf(append)];
  return append.input.op === 'append' && value.indexOf(text) !== value.lastIndexOf(text);
}

function lacksAcknowledgedWrite(accesses: Accesses): boolean {
  return hasPair(accesses, (read, write) => write.returnAt !== undefined && mayLack(accesses, read, write));
}

/** Tells whether a read lacks a write that an earlier read has shown. */
function lacksShownWrite(accesses: Accesses): boolean {
  return hasPair(accesses, (read, write) => {
    const shows = (earlier: Access) => precedes(earlier, read) && valueIn(earlier)?.includes(textOf(write));
    return mayLack(accesses, read, write) && othersOf(accesses, read).some(shows);
  });
}

/** Tells whether a put that was not rejected can have created the version, with the value, that an operation has found. */
function hasCreator(accesses: Accesses, found: Access, version: number): boolean {
  const hasValue = (put: Access) => versionRead(found) !== version || valueLeft(put) === valueLeft(found);
  const isCreator = (put: Access) =>
    isPut(put) && !isRejected(put) && versionLeft(put) === version && hasValue(put) && !precedes(found, put);
  return othersOf(accesses, found).some(isCreator);
}

/** Tells whether an operation needs a version which nobody can have created, or which has such a one before it. */
function needsUncreated(accesses: Accesses, found: Access): boolean {
  const last = versionFound(found);
  const versions = othersOf(accesses, found).filter(isPut).length;
  return (
    last > versions || Array.from({ length: last }).some((_, version) => !hasCreator(accesses, found, version + 1))
  );
}

/** False if the key has not reached a version when a put returns, or has left it for good before the put is called. */
function mayHaveVersion(accesses: Accesses, put: Access, version: number): boolean {
  const others = othersOf(accesses, put);
  const reaches = (other: Access) => versionLeft(other) === version && !precedes(put, other);
  const replaces = (other: Access) => other.output === 'OK' && versionLeft(other) > version && precedes(other, put);
  const stillFinds = (other: Access) => versionFound(other) === version && !precedes(other, put);
  return (version === 0 || others.some(reaches)) && (!others.some(replaces) || others.some(stillFinds));
}

/** Tells whether a put was rejected while the key may have been in a state that demands another answer. */
function mayBeWrongRefusal(accesses: Accesses, put: Access): boolean {
  const version = Number(put.input.version);
  if (put.output === 'ErrVersion') return mayHaveVersion(accesses, put, version) || mayHaveVersion(accesses, put, 0);
  const createsKey = (other: Access) => versionLeft(other) > 0 && !precedes(put, other);
  return put.output === 'ErrNoKey' && (version === 0 || othersOf(accesses, put).some(createsKey));
}

/**
 * Tells whether an operation shows the key still at a put's version. It may have found that version, have been refused for a
 * later one, or be a later put for the same version whose value a get has returned.
 */
function showsUnchanged(accesses: Accesses, other: Access, put: Access): boolean {
  if (versionFound(other) === put.input.version) return true;
  const isRefused = other.output === 'ErrVersion' && versionLeft(other) > versionLeft(put);
  const readsIt = (get: Access) => versionRead(get) === versionLeft(put) && valueLeft(get) === valueLeft(other);
  const hasWon =
    other.input.version === put.input.version && precedes(put, other) && othersOf(accesses, other).some(readsIt);
  return (isRefused || hasWon) && !isLinearizable(accesses.all);
}

export const ANOMALIES_OF_HISTORIES = {
  'no-order': {
    message: 'the history of the clients’ operations is not linearizable',
    expected: 'a single order of all operations, in which each takes effect between its call and its return',
    isShownBy: ({ all }) => !isLinearizable(all),
  },
  stale: {
    message: 'a get returned a stale value',
    expected: REFLECTS_WRITES,
    isShownBy: (accesses) =>
      lacksShownWrite(accesses) ||
      hasPair(
        accesses,
        (get, earlier) =>
          precedes(earlier, get) &&
          (mayLack(accesses, get, earlier) || Number(versionRead(get)) < versionLeft(earlier)),
      ),
  },
  /** The message says only what the clients see, since a server may still have the write. */
  lost: { message: 'an acknowledged write is missing', expected: REFLECTS_WRITES, isShownBy: lacksAcknowledgedWrite },
  /** The write never returned, so only a get tells that it had taken effect. */
  'lost-after-read': {
    message: 'a write that a get had shown is missing',
    expected: 'every get reflects the writes that earlier gets have shown',
    isShownBy: lacksShownWrite,
  },
  /** No later get tells whether the write is gone, or whether this read was stale. */
  missed: {
    message: (by) => `${aCall(by)} missed an acknowledged write`,
    expected: REFLECTS_WRITES,
    isShownBy: lacksAcknowledgedWrite,
  },
  overwritten: {
    message: 'a get returned a value that a later put had overwritten',
    expected: 'a put takes effect once, between its call and its return',
    isShownBy: (accesses) =>
      hasPair(
        accesses,
        (get, put) =>
          isPut(put) &&
          valueIn(get) === textOf(put) &&
          othersOf(accesses, put).some((later) => isPut(later) && precedes(put, later) && precedes(later, get)),
      ),
  },
  twice: {
    message: 'an append took effect twice',
    expected: 'each appended string appears in the value exactly once',
    isShownBy: (accesses) =>
      hasPair(accesses, (read, append) => hasTextTwice(read, append) || outlivesPut(accesses, read, append)),
  },
  'twice-or-late': {
    message: 'an append took effect twice, or only after it had returned',
    expected: 'an append takes effect once, between its call and its return',
    isShownBy: (accesses) => hasPair(accesses, (read, append) => outlivesPut(accesses, read, append)),
  },
  'own-text': {
    message: 'an append returned an old value that already contains the appended string',
    expected: 'the value that the key had before the append',
    isShownBy: ({ shown }) => shown.some((each) => each.input.op === 'append' && valueIn(each)?.includes(textOf(each))),
  },
  'never-written': {
    message: (by) => `${aCall(by)} returned a value that was never written`,
    expected: 'the last put followed by the appends since, each of them intact',
    isShownBy: ({ shown, all }) =>
      shown.some(
        (read) =>
          valueIn(read) !== undefined && wrongRead(all as KvOperation[], read as KvOperation)?.kind === 'never-written',
      ),
  },

  'lost-put': {
    message: 'an acknowledged put is missing',
    expected: 'a key that has been written stays, and its version never decreases',
    isShownBy: (accesses) =>
      hasPair(
        accesses,
        (later, put) => put.output === 'OK' && precedes(put, later) && versionFound(later) < versionLeft(put),
      ),
  },
  'missing-key': {
    message: (by) => `${aCall(by)} did not find a key that an earlier put had created`,
    expected: REFLECTS_WRITES,
    isShownBy: (accesses) =>
      hasPair(
        accesses,
        (later, earlier) => versionFound(later) === 0 && precedes(earlier, later) && versionLeft(earlier) > 0,
      ),
  },
  'value-of-no-put': {
    message: 'a get returned a value that no put has written',
    expected: 'the value of some put, exactly as it was written',
    isShownBy: (accesses) =>
      accesses.shown.some(
        (get) =>
          Number(versionRead(get)) > 0 &&
          !othersOf(accesses, get).some((put) => isPut(put) && valueLeft(put) === valueLeft(get)),
      ),
  },
  'value-of-another-version': {
    message: 'a get returned a value with the wrong version',
    expected: 'the version created by the put of this value',
    isShownBy: (accesses) =>
      accesses.shown.some((get) => {
        const puts = othersOf(accesses, get).filter((put) => isPut(put) && valueLeft(put) === valueLeft(get));
        return !isPut(get) && puts.length > 0 && puts.every((put) => versionLeft(put) !== versionLeft(get));
      }),
  },
  'two-values': {
    message: 'one version of a key has two different values',
    expected: 'the value of the one put that has created this version',
    isShownBy: (accesses) =>
      hasPair(
        accesses,
        (get, other) =>
          !isPut(get) &&
          (!isPut(other) || other.output === 'OK') &&
          versionLeft(get) === versionLeft(other) &&
          valueLeft(get) !== valueLeft(other),
      ),
  },
  'two-writers': {
    message: 'two puts succeeded with the same version',
    expected: 'at most one put succeeds for each version',
    isShownBy: (accesses) =>
      hasPair(
        accesses,
        (put, other) => put.output === 'OK' && other.output === 'OK' && versionLeft(put) === versionLeft(other),
      ),
  },
  'phantom-get': {
    message: 'a get returned a value with a version that no put has created',
    expected: 'the value of some put, with the version that it created',
    isShownBy: (accesses) => accesses.shown.some((get) => !isPut(get) && needsUncreated(accesses, get)),
  },
  'phantom-put': {
    message: 'a put was answered as if the key had a version that no put has created',
    expected: 'OK only if the version matches, and ErrNoKey for a version above 0 if the key does not exist',
    isShownBy: (accesses) => accesses.shown.some((put) => isPut(put) && needsUncreated(accesses, put)),
  },
  'hidden-write': {
    message: 'a put took effect, but its client was told that it was rejected',
    expected: 'ErrMaybe, since an earlier attempt of the same put may have been executed',
    isShownBy: (accesses) =>
      hasPair(
        accesses,
        (put, other) =>
          isRejected(put) && versionFound(other) >= versionLeft(put) && !hasCreator(accesses, other, versionLeft(put)),
      ),
  },
  'wrong-refusal': {
    message: 'a put was rejected with an error that does not fit the key’s state',
    expected: 'OK if the version matches, ErrNoKey if the key does not exist, and otherwise ErrVersion',
    isShownBy: (accesses) =>
      accesses.shown.some((put) => mayBeWrongRefusal(accesses, put)) && !isLinearizable(accesses.all),
  },
  'refused-or-stale': {
    message: 'a put was rejected, but a get shows the key still at the put’s version',
    expected: 'a put is rejected only if the key has another version, and later gets see that version',
    isShownBy: (accesses) =>
      hasPair(accesses, (put, get) => isRejected(put) && precedes(put, get) && versionRead(get) === put.input.version),
  },
  'maybe-without-effect': {
    message: 'a put returned ErrMaybe, but another operation shows the key still at the put’s version',
    expected: 'the clerk retries until the put is executed or rejected, and later operations see a newer version',
    isShownBy: (accesses) =>
      hasPair(
        accesses,
        (put, other) => put.output === 'ErrMaybe' && !precedes(other, put) && showsUnchanged(accesses, other, put),
      ),
  },
} satisfies Record<string, Anomaly>;

export type AnomalyName = keyof typeof ANOMALIES_OF_HISTORIES;
