import { shownText } from '../../base/shown-text.ts';
import type { ScenarioLine, ScenarioScript } from '../../testkit/lab-test/user-scenario.ts';
import { type Declaration, declarationOf } from '../declaration.ts';
import { Mistake } from '../mistake.ts';
import type { Complaint, Services } from '../protocol.ts';
import type { Bridge } from './bridge.ts';

const TEXT_CHARS_MAX = 2_000;

/** Runs the top level of a script in its open realm, and returns its scenarios. */
export function loadScript(
  bridge: Bridge,
  script: ScenarioScript,
  { complain, random, log }: Pick<Services, 'complain'> & Partial<Pick<Services, 'random' | 'log'>>,
): (Declaration & { line: number | undefined })[] {
  const declared: ReturnType<typeof loadScript> = [];
  let isLoaded = false;
  const scenario = (name: string, ...rest: unknown[]): void => {
    if (isLoaded) throw new Mistake('scenario() is called inside a scenario', 'call it at the top level of the file');
    declared.push({ ...declarationOf(name, rest), line: bridge.line });
  };
  const services: Services = {
    scenario: bridge.offer(scenario, { kind: 'needs-line' }),
    complain: (complaint) => complain(checked(complaint)),
    sourceLines: script.lines.map((each) => each?.line ?? 0),
    random,
    log: log && ((level, text) => isLoaded && log(textOf(level), textOf(text, Number.POSITIVE_INFINITY))),
  };
  bridge.enter('load', bridge.offer(services, { kind: 'object', noun: 'the services' }));
  isLoaded = true;
  return declared;
}

/** The source of a script's line. */
export function sourceOf({ lines }: ScenarioScript, line: number = 0): ScenarioLine | undefined {
  return lines[line - 1] ?? undefined;
}

function checked(complaint: Partial<Complaint> | null): Complaint {
  const { message, hint, line, expected, actual } = complaint ?? {};
  return {
    message: textOf(message),
    hint: textOf(hint),
    line: typeof line === 'number' ? line : undefined,
    ...(expected !== undefined && { expected: textOf(expected), actual: textOf(actual) }),
  };
}

function textOf(value: unknown, charsMax: number = TEXT_CHARS_MAX): string {
  return typeof value === 'string' ? shownText(value.slice(0, charsMax)) : '';
}
