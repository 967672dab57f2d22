import { shownLine } from '../../base/shown-text.ts';
import type { OutputFlaw } from '../../testkit/lab-test/observations/glomers.ts';
import { formatValue } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import {
  isInteger,
  type Message,
  messageOf,
  parseLine,
} from '../../testkit/lab-test/observed-run/maelstrom-message.ts';

const FIELDS = ['src', 'dest', 'body', 'id'];

/** Reads a line of a node's standard output. @see the schema Message in Maelstrom's net.clj */
export function readMessage(line: string): (Message & { id?: unknown }) | OutputFlaw {
  const fields = parseLine(line);
  const { id = 0 } = fields ?? {};
  if (fields === undefined && areJoined(line)) return { flaw: 'joined', line: shownLine(line) };
  if (fields === undefined || messageOf(fields) === undefined) return { flaw: 'no message', line: shownLine(line) };
  const extra = Object.keys(fields).find((name) => !FIELDS.includes(name));
  if (extra !== undefined) return { flaw: 'field', line: shownLine(line), field: formatValue(extra) };
  return isInteger(id) ? (fields as unknown as Message) : { flaw: 'id', line: shownLine(line) };
}

function areJoined(line: string): boolean {
  const parted = line.replaceAll(/\}\s*\{/g, '},{');
  return parted !== line && parseLine(`{"all":[${parted}]}`) !== undefined;
}
