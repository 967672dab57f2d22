import { showNumber } from '../base/show-number.ts';
import { raisedAt, showScenarioLine } from '../testkit/lab-test/user-scenario.ts';
import type { FailureReport } from './document.ts';
import { HIDDEN } from './hide-tests.ts';
import { codeIn, codeText } from './quoted-code.ts';

/** Names of the rows below a failure's message, in the order that helps most. */
export type FailureRowName =
  | 'property'
  | 'expected'
  | 'actual'
  | 'conditions'
  | 'scenario'
  | 'where'
  | 'code'
  | 'noticed'
  | 'replay'
  | 'layer'
  | 'hint';

/** The rows below a failure's message. Rows without known content are absent. @param columns the room for code. */
export function failureRows(failure: FailureReport, columns?: number): (readonly [FailureRowName, string])[] {
  const { property, kind, statement, expected, actual, conditions, stack, event, atMs, replay, layer, hint } = failure;
  if (kind === HIDDEN) return [];
  const { scenario } = failure;
  const code = raisedAt(failure) ? '' : codeText(codeIn(failure), columns);
  const rows: (readonly [FailureRowName, string | undefined])[] = [
    ['property', `${property} (${kind === 'vacuous' ? 'not exercised' : kind}): ${statement}`],
    ['expected', scenario && !expected ? undefined : expected],
    ['actual', scenario && !actual ? undefined : actual],
    ['conditions', conditions],
    ['scenario', scenario && showScenarioLine(scenario)],
    ['where', stack.join('\n') || (code || raisedAt(failure) ? undefined : provedPlace(failure))],
    ['code', code || undefined],
    ['noticed', event > 0 ? `event ${showNumber(event)}, at ${showNumber(atMs)} ms of virtual time` : undefined],
    ['replay', replay === '' ? undefined : replay],
    ['layer', layer],
    ['hint', hint],
  ];
  return rows.flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const]));
}

/** Stands in for the code in a report that has no room for it. */
function provedPlace({ kind, rootCause }: FailureReport): string | undefined {
  // The output of a compiler names its own lines.
  if (kind === 'build' || rootCause?.place === undefined) return undefined;
  return `${rootCause.place.file}:${rootCause.place.line}`;
}
