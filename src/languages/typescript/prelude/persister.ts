import type { Persister } from '../../../sdk/rpc.ts';
import type { Outbox } from './outbox.ts';

/** Texts shorter than this are not compared: a short state is written whole. */
const WORTHWHILE_CHARS = 256;
/** The result may fall short of the longest common prefix by fewer characters than this. */
const SLACK_CHARS = 32;

/**
 * The node's view of its disk. Reads return what the disk held at boot or what was written since. Writes are effects.
 */
export function createPersister(bootState: string, bootSnapshot: string, outbox: Outbox): Persister {
  let state = bootState;
  let snapshot = bootSnapshot;
  // Services ask for the size after every command, so that it is counted once a write. -1: not counted yet.
  let stateBytes = -1;

  /** @returns the number of characters at the beginning of the state that stay as they were. */
  function replaceState(newState: string): number {
    const kept = commonPrefixLength(state, newState);
    state = newState;
    stateBytes = -1;
    return kept;
  }

  return {
    saveState(newState) {
      const kept = replaceState(blob('saveState', newState));
      outbox.persistState(kept, state.slice(kept));
    },
    save(newState, newSnapshot) {
      const wellFormedState = blob('save', newState);
      snapshot = blob('save', newSnapshot);
      const kept = replaceState(wellFormedState);
      outbox.persistBoth(kept, state.slice(kept), snapshot);
    },
    readState: () => state,
    readSnapshot: () => snapshot,
    stateSize() {
      if (stateBytes < 0) stateBytes = sizeBytes(state);
      return stateBytes;
    },
    snapshotSize: () => sizeBytes(snapshot),
  };
}

function blob(method: string, value: unknown): string {
  if (typeof value !== 'string') {
    throw new TypeError(`persister.${method} needs strings, not ${value === null ? 'null' : typeof value}`);
  }
  return value.toWellFormed();
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: ASCII is what it is about
const BEYOND_ASCII = /[^\x00-\x7f]/;

/** The length of a text in UTF-8 bytes. */
function sizeBytes(text: string): number {
  if (!BEYOND_ASCII.test(text)) return text.length;
  let bytes = text.length;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    // A character of two bytes adds one, a character of three adds two. A surrogate pair is two units and four bytes.
    if (unit >= 0x800) bytes += unit >= 0xd800 && unit <= 0xdfff ? 1 : 2;
    else if (unit >= 0x80) bytes += 1;
  }
  return bytes;
}

/**
 * The length of the common beginning of two texts, or a little less. A state that has grown at its end is written
 * without this beginning. The beginning never ends within a surrogate pair.
 */
export function commonPrefixLength(before: string, after: string): number {
  let same = 0;
  let end = Math.min(before.length, after.length);
  if (end < WORTHWHILE_CHARS) return 0;
  // Each comparison covers characters that no earlier one has covered, so that each character is compared at most once.
  while (end - same >= SLACK_CHARS) {
    const middle = (same + end + 1) >> 1;
    if (before.slice(same, middle) === after.slice(same, middle)) same = middle;
    else end = middle;
  }
  return isHighSurrogate(after.charCodeAt(same - 1)) ? same - 1 : same;
}

function isHighSurrogate(unit: number): boolean {
  return unit >= 0xd800 && unit <= 0xdbff;
}
