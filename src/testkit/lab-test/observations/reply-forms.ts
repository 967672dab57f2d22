import { type Body, isObject } from '../observed-run/maelstrom-message.ts';

/** The values that a field of a reply may have. */
interface Form {
  /** In words: `a list`. */
  is: string;
  fits(value: unknown, request: Body): boolean;
}

function byKey(is: string, fits: (value: unknown) => boolean): Form {
  return {
    is: `an object with ${is} for each key`,
    fits: (value) => value === null || (isObject(value) && Object.values(value).every(fits)),
  };
}

function arePairs(list: unknown): boolean {
  const isPair = (pair: unknown) => Array.isArray(pair) && pair.length === 2 && Number.isInteger(pair[0]);
  return list === null || (Array.isArray(list) && list.every(isPair));
}

function isPlain(value: unknown): boolean {
  return typeof value !== 'object';
}

function stepsReading(is: string, isRead: (value: unknown) => boolean): Form {
  const isAnswer = (step: unknown, [kind, key, value]: unknown[]) =>
    Array.isArray(step) &&
    step.length === 3 &&
    step[0] === kind &&
    step[1] === key &&
    (kind === 'r' ? step[2] === null || isRead(step[2]) : step[2] === value);
  return {
    is: `the steps of the request, in which each read has got null or ${is}`,
    fits(steps, request) {
      const asked = request.txn as unknown[][];
      return (
        Array.isArray(steps) && steps.length === asked.length && asked.every((step, at) => isAnswer(steps[at], step))
      );
    },
  };
}

export const FORMS = {
  anything: { is: 'any value', fits: () => true },
  integer: { is: 'a whole number', fits: Number.isInteger },
  /** Go writes a slice to which nothing was appended as null, and Maelstrom takes that. */
  list: { is: 'a list', fits: (value) => value === null || Array.isArray(value) },
  logs: byKey('a list of pairs of offset and message', arePairs),
  offsets: byKey('an offset', Number.isInteger),
  'register steps': stepsReading('one value that is no list', isPlain),
  'list steps': stepsReading('a list', (value) => Array.isArray(value) && value.every(isPlain)),
} satisfies Record<string, Form>;

/** The fields of a reply. */
export type ReplyForm = Readonly<Record<string, keyof typeof FORMS>>;
