import { shownLine } from '../../base/shown-text.ts';
import type { WordedDetails } from '../../testkit/lab-test/failure.ts';
import { isInteger, type Message, messageOf, parseLine } from './message.ts';
import { formatValue } from './words.ts';

/** The fault of a line, as the end of the sentence `n0 wrote invalid output: …`. */
export interface Malformed extends Omit<WordedDetails, 'message'> {
  what: string;
}

const SHOWN_CHARS_MAX = 200;
const FIELDS = ['src', 'dest', 'body', 'id'];

export const NO_LINE_END: Omit<Malformed, 'actual'> = {
  what: 'a message without a newline',
  expected: 'one JSON object on each line',
  hint: 'end each message with "\\n": Maelstrom reads nothing until the line is complete',
};

/** Reads a line of a node's standard output. @see the schema Message in Maelstrom's net.clj */
export function readMessage(line: string): (Message & { id?: unknown }) | Malformed {
  const fields = parseLine(line);
  const { id = 0 } = fields ?? {};
  const actual = () => shownLine(line, SHOWN_CHARS_MAX) || 'an empty line';
  if (fields === undefined && areJoined(line)) return { ...NO_LINE_END, actual: actual() };
  if (fields === undefined || messageOf(fields) === undefined) {
    return {
      what: 'a line that is not a message',
      expected: 'one JSON object on each line, with src, dest and body',
      actual: actual(),
      hint: 'standard output is for messages alone: write logs to standard error, and send nothing before init',
    };
  }
  const extra = Object.keys(fields).find((name) => !FIELDS.includes(name));
  if (extra === undefined && isInteger(id)) return fields as unknown as Message;
  return {
    what:
      extra === undefined
        ? 'a message whose id is not an integer'
        : `a message with an unexpected field: ${formatValue(extra)}`,
    expected: 'src, dest and body, and optionally an integer id',
    actual: actual(),
    hint: 'put any fields that you add to a message inside its body, not at the top level',
  };
}

function areJoined(line: string): boolean {
  const parted = line.replaceAll(/\}\s*\{/g, '},{');
  return parted !== line && parseLine(`{"all":[${parted}]}`) !== undefined;
}
