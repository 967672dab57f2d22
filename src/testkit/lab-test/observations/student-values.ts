// Results and states that the code of a lecturer's lab cannot use.

import type { RecordedRun } from '../observed-run/recorded-run.ts';
import type { ValueKind } from '../user-scenario.ts';
import { isResult, type ReturnedCall, returnsOf, showReturned } from './calls.ts';
import { kind } from './kind.ts';

/** `path` is empty for the whole result, and else like `.views[0]`. */
type Part = ReturnedCall & { path: string };

const KIND_WORDS: Record<ValueKind, string> = {
  missing: 'nothing',
  null: 'null',
  boolean: 'a boolean',
  number: 'a number',
  string: 'a string',
  array: 'an array',
  object: 'an object',
};

const fieldAt = (path: string): string => path.replace(/^\./, '');

function isShown(seen: Part, run: RecordedRun): boolean {
  return (
    returnsOf(seen, run).length > 0 ||
    run.record.steps.some(
      ({ node, observes = [] }) =>
        run.name(node) === seen.node &&
        observes.some(({ value }) => isResult(seen.result, run.record.texts[value] ?? '')),
    )
  );
}

export const STUDENT_VALUES = {
  /** The lab's code has thrown when it read this part. With `isNever`, it has read the part, and has never got a value. */
  'absent-value': kind<Part & { isNull: boolean; isNever?: true }>({
    words: ({ node, method, result, path, isNull, isNever }) => {
      const field = fieldAt(path);
      const part = isNull ? `a result whose ${field} is null` : `a result without ${field}`;
      const returned = `${method}() of ${node} returned ${path === '' ? showReturned('null') : part}`;
      return {
        message: `${returned}, ${isNever ? 'and the lab’s checks have never seen that value' : 'which the lab cannot read'}`,
        expected: path === '' ? 'a result' : `a value for ${field}`,
        actual: result,
        ...(isNever && {
          usualCauses:
            'a field has another name than in the lab’s types; in TypeScript, it is a getter of a class; in Go, it is not exported',
        }),
      };
    },
    holdsIn: isShown,
  }),

  'mistyped-value': kind<Part & { found: ValueKind; allowed: readonly ValueKind[] }>({
    words: ({ node, method, result, path, found, allowed }) => ({
      message: `${method}() of ${node} returned ${path === '' ? '' : `a result whose ${fieldAt(path)} is `}${KIND_WORDS[found]}`,
      expected: allowed.map((each) => KIND_WORDS[each]).join(' or '),
      actual: result,
    }),
    holdsIn: isShown,
  }),
};
