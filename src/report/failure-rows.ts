import { showNumber } from '../base/show-number.ts';
import { raisedAt, showScenarioLine } from '../testkit/lab-test/user-scenario.ts';
import type { FailureReport } from './document.ts';
import { HIDDEN } from './hide-tests.ts';
import type { Fact } from './losses.ts';
import { codeIn, codeText } from './quoted-code.ts';

/**
 * The rows below a failure's message, in the order that helps most. Rows without known content are absent.
 *
 * @param columns the room for code.
 */
export function failureRows(failure: FailureReport, columns?: number): Fact[] {
  const { property, kind, statement, expected, actual, scenario, stack, event, atMs } = failure;
  if (kind === HIDDEN) return [];
  const code = raisedAt(failure) ? '' : codeText(codeIn(failure), columns);
  return Object.entries({
    property: `${property} (${kind === 'vacuous' ? 'not exercised' : kind}): ${statement}`,
    expected: scenario && !expected ? undefined : expected,
    actual: scenario && !actual ? undefined : actual,
    conditions: failure.conditions,
    scenario: scenario && showScenarioLine(scenario),
    where: stack.join('\n') || (code || raisedAt(failure) ? undefined : provedPlace(failure)),
    code: code || undefined,
    noticed: event > 0 ? `event ${showNumber(event)}, at ${showNumber(atMs)} ms of virtual time` : undefined,
    replay: failure.replay || undefined,
    layer: failure.layer,
    hint: failure.hint,
  }).flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const]));
}

/** Stands in for the code in a report that has no room for it. */
function provedPlace({ kind, rootCause }: FailureReport): string | undefined {
  // The output of a compiler names its own lines.
  if (kind === 'build' || rootCause?.place === undefined) return undefined;
  return `${rootCause.place.file}:${rootCause.place.line}`;
}
