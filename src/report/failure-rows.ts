import { showNumber } from '../base/show-number.ts';
import type { FailureReport } from './document.ts';
import { HIDDEN } from './hide-tests.ts';

/** Names of the rows below a failure's message, in the order that helps most. */
export type FailureRowName =
  | 'property'
  | 'expected'
  | 'actual'
  | 'conditions'
  | 'where'
  | 'noticed'
  | 'replay'
  | 'layer'
  | 'hint';

/** The rows below a failure's message. Rows without known content are absent. */
export function failureRows(failure: FailureReport): (readonly [FailureRowName, string])[] {
  const { property, kind, statement, expected, actual, conditions, stack, event, atMs, replay, layer, hint } = failure;
  if (kind === HIDDEN) return [];
  const { place, lines: quoted = [] } = failure.rootCause ?? {};
  const lines = [
    ...(place?.function === undefined ? [] : [`${place.file}:${place.line}: in ${place.function}`]),
    ...quoted.map(({ file, line, text, isGuess }) => `${isGuess ? 'a guess: ' : ''}${file}:${line}: ${text}`),
  ];
  const rows: (readonly [FailureRowName, string | undefined])[] = [
    ['property', `${property} (${kind === 'vacuous' ? 'not exercised' : kind}): ${statement}`],
    ['expected', expected],
    ['actual', actual],
    ['conditions', conditions],
    ['where', (stack.length > 0 ? stack : lines).join('\n') || undefined],
    ['noticed', event > 0 ? `event ${showNumber(event)}, at ${showNumber(atMs)} ms of virtual time` : undefined],
    ['replay', replay === '' ? undefined : replay],
    ['layer', layer],
    ['hint', hint],
  ];
  return rows.flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const]));
}
