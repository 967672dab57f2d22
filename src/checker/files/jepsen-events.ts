import { LineReader, ParseError } from 'porcupine-ts';
import type { ClientId } from '../history.ts';
import { nameOf, parseEdn } from './edn.ts';
import { parseExactJson, Unexpected } from './exact-json.ts';
import { OuterMaps } from './outer-maps.ts';

/** One entry of a history of Jepsen. */
export interface JepsenEvent {
  line: number;
  type: (typeof TYPES)[number];
  /** Elle's examples name none. */
  process: ClientId | undefined;
  /** The name of the operation: `read`, `cas`, `txn`. */
  f: string;
  value: unknown;
  /** True for a read that Maelstrom makes after the system has had time to recover. */
  isFinal: boolean;
}

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;

/** Words for errors. */
const EVENT = 'an event of Jepsen, such as {:type :invoke, :f :read, :process 0, :value nil}';

/** `0  :invoke  :write  3` in history.txt. In a log, the name of the logger comes first. */
const COLUMNS = /^(?:.{0,200}?\bjepsen\.(?:util|print)(?::| -)? )? *(\d+|:[\w-]+)[ \t]+:(\w+)[ \t]+:(\S+)[ \t]*(.*)$/m;

/** The beginning of a file of maps, after its comments. */
const MAPS = /^(?:[\s,[(]|#_|(?:;|\/\/|#[ \t])[^\n]*\n)*(?:#[a-z][\w./$-]*\s*)?[{]/i;

/** True for the beginning of a text that {@link jepsenEvents} reads. */
export function looksLikeJepsen(start: string): boolean {
  const opening = MAPS.exec(start)?.[0];
  if (opening === undefined) return COLUMNS.test(start);
  const first = start.slice(opening.length);
  if (/^\s*:/.test(first)) return true;
  const names = memberNames(first);
  const has = (...wanted: string[]) => wanted.some((name) => names.includes(name));
  return has('type', 'process') && !has('client', 'call', 'input', 'output');
}

/** The names of the members of an object in JSON, without those of the objects in it. @param text follows its opening brace. */
function memberNames(text: string): string[] {
  const names: string[] = [];
  let depth = 1;
  for (const [token, string, colon] of text.matchAll(/"([^"\\]*(?:\\.[^"\\]*)*)"(\s*:)?|[{}]/g)) {
    if (string === undefined) depth += token === '{' ? 1 : -1;
    else if (depth === 1 && colon !== undefined) names.push(string);
    if (depth === 0) break;
  }
  return names;
}

/** Takes a text in pieces. Both methods throw a ParseError with the line and what was expected there. */
export interface TextSink {
  push(chunk: string): void;
  end(): void;
}

/**
 * Reads the clients' events from maps in EDN, objects in JSON, history.txt or jepsen.log.
 *
 * @param start the beginning of the text, which tells its form.
 */
export function jepsenEvents(start: string, onEvent: (event: JepsenEvent) => void): TextSink {
  if (!MAPS.test(start)) return eventsOfColumns(start, onEvent);
  return new OuterMaps(EVENT, (text, line) => {
    let event: JepsenEvent;
    try {
      event = asEvent(parse(text, line), line, text);
    } catch (error) {
      // The nemesis may hold any object of Java, in a form that nothing reads.
      if (/:process[\s,]+:nemesis\b/.test(text)) return;
      throw error;
    }
    if (event.process !== 'nemesis') onEvent(event);
  });
}

function eventsOfColumns(start: string, onEvent: (event: JepsenEvent) => void): TextSink {
  const isLog = /^.{0,40}\bINFO\b.{0,200}\bjepsen\./m.test(start);
  /** The error in the last column may go on for many lines. */
  let isInError = false;
  return new LineReader((text, line) => {
    const [, who, type, f, rest = ''] = COLUMNS.exec(text) ?? [];
    if (who === undefined) {
      if (isLog || isInError || /^\s*(;|$)/.test(text)) return;
      throw new ParseError(line, 'a process, a type, an operation and a value, such as 0 :invoke :write 3', text);
    }
    const [column = '', error] = rest.split('\t');
    isInError = error !== undefined || who === ':nemesis';
    if (who === ':nemesis') return;
    const process = who.startsWith(':') ? who : Number(who);
    const value = type === 'invoke' || type === 'ok' ? parse(column || 'nil', line) : null;
    onEvent(asEvent({ type, f: `:${f}`, process, value }, line, text));
  });
}

function parse(text: string, line: number): unknown {
  try {
    return /^[{]\s*"[^"]*"\s*:/.test(text) ? parseExactJson(text) : parseEdn(text);
  } catch (error) {
    throw new ParseError(line, error instanceof Unexpected ? error.message : EVENT, text);
  }
}

function asEvent(map: unknown, line: number, text: string): JepsenEvent {
  // Elle's examples name no operation.
  const { type: given, f, process, value = null, 'final?': final } = map as Record<string, unknown>;
  const type = TYPES[TYPES.indexOf(nameOf(given) as JepsenEvent['type'])];
  if (type === undefined || (process !== undefined && typeof process !== 'number' && typeof process !== 'string')) {
    throw new ParseError(line, EVENT, text);
  }
  return { line, type, process: nameOf(process), f: String(nameOf(f ?? 'txn')), value, isFinal: final === true };
}
