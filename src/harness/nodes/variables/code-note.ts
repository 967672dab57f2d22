import { notesOf } from '../effects/field-reader.ts';
import { NOTE } from '../effects/format.ts';
import type { Change } from './changes.ts';
import { ENTRIES_MAX, entryOf } from './line-log.ts';
import type { PromiseNote } from './promise-note.ts';
import { READ_MAX, type Value } from './value.ts';

/** A statement of the student. Its number is its position in the list of a bundle's sites. */
export interface Site {
  /** Its place, as a line of a stack in the bundle. */
  frame: string;
  /** The site at which its function begins. Absent in Go, whose sites are lines: the source tells their functions. */
  function?: number;
  /** The name of the function that begins here. */
  name?: string;
}

/** A step in the student's own terms. */
export interface CodeNote {
  /** All sites. A host tells them once. */
  sites?: readonly Site[] | undefined;
  /** The entries of the {@link LineLog}. */
  ran: string;
  /** The sites that the node has reached for the first time. */
  firsts: string;
  changes: readonly Change[];
  /** The same in their order, if a variable has changed more than once. */
  writes?: readonly Change[] | undefined;
  /** In Go: a number for the goroutine that begins the entries, and one for that after each switch. */
  goroutines?: readonly number[];
  promises?: PromiseNote | undefined;
  /** True if the host follows no statements after this step. */
  isLast?: boolean;
}

export function codeNote(note: CodeNote): string {
  const isEmpty = note.sites === undefined && note.ran === '' && note.firsts === '' && note.changes.length === 0;
  return isEmpty && note.promises === undefined ? '' : `${NOTE.code}0\t${JSON.stringify(note)}\n`;
}

const SITES_MAX = 200_000;
const TEXT_CHARS_MAX = 2_000;
const RAN_CHARS_MAX = ENTRIES_MAX * `${entryOf(SITES_MAX)} `.length;
const DEPTH_MAX = 4 * READ_MAX.depth;

/** The note among those of a step, with its length. A node in a sandbox may say anything, so a malformed note counts as none. */
export function readCodeNote(notes: string): (CodeNote & { chars: number }) | undefined {
  try {
    const text = notesOf(NOTE.code, notes)[0]?.text ?? 'null';
    const note: unknown = JSON.parse(text);
    return isNote(note) ? { ...note, chars: text.length } : undefined;
  } catch {
    // The run's failure tells of notes that cannot be read.
    return undefined;
  }
}

function isNote(note: unknown): note is CodeNote {
  const {
    sites = [],
    ran,
    firsts,
    changes,
    writes = [],
    goroutines = [],
    promises,
  } = (note ?? {}) as Record<string, unknown>;
  return (
    isListOf(sites, isSite) &&
    sites.length <= SITES_MAX &&
    typeof ran === 'string' &&
    ran.length <= RAN_CHARS_MAX &&
    typeof firsts === 'string' &&
    isListOf(changes, isChange) &&
    isListOf(writes, isChange) &&
    isListOf(goroutines, Number.isInteger) &&
    goroutines.length <= ENTRIES_MAX &&
    (promises === undefined || isPromiseNote(promises))
  );
}

function isPromiseNote(note: unknown): boolean {
  const fieldsOf = (value: unknown) => (value ?? {}) as Record<string, unknown>;
  const hasSites = (value: unknown) => isListOf(fieldsOf(value).sites, Number.isInteger);
  const isAwait = (value: unknown) => {
    const { id, caller = 0, task = 'call' } = fieldsOf(value);
    return hasSites(value) && [id, caller].every(Number.isInteger) && (task === 'call' || task === 'handler');
  };
  const isMisuse = (value: unknown) => {
    const { kind, text, site = 0, stack } = fieldsOf(value);
    return (kind === 'promise' || kind === 'lost-data') && isText(text) && isText(stack) && Number.isInteger(site);
  };
  const { begun, ended, misuses, rejection = { sites: [] } } = fieldsOf(note);
  const isRejection = hasSites(rejection) && Number.isInteger(fieldsOf(rejection).entries ?? 0);
  return isListOf(begun, isAwait) && isListOf(ended, Number.isInteger) && isListOf(misuses, isMisuse) && isRejection;
}

function isSite(site: unknown): boolean {
  const { frame, function: first = 0, name = '' } = (site ?? {}) as Record<string, unknown>;
  return isText(frame) && Number.isInteger(first) && isText(name);
}

function isChange(change: unknown): boolean {
  if (!Array.isArray(change) || change.length !== 3) return false;
  const [path, value, site] = change as unknown[];
  const isPath = isListOf(path, isText) && path.length > 0 && path.length <= DEPTH_MAX;
  return isPath && Number.isInteger(site) && (value === null || isValue(value, path.length));
}

function isValue(value: unknown, depth: number): value is Value {
  if (typeof value === 'string') return isText(value);
  const { kind, keys, items } = (value ?? {}) as Record<string, unknown>;
  if (depth > DEPTH_MAX || !isListOf(keys, isText) || !isListOf(items, (item) => isValue(item, depth + 1)))
    return false;
  return kind === 'list' || ((kind === 'map' || kind === 'struct') && keys.length === items.length);
}

function isText(text: unknown): boolean {
  return typeof text === 'string' && text.length <= TEXT_CHARS_MAX;
}

function isListOf(list: unknown, test: (item: unknown) => boolean): list is unknown[] {
  return Array.isArray(list) && list.every(test);
}
