import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { Inconclusive } from '../../testkit/lab-test/inconclusive.ts';
import type { Results } from '../../testkit/lab-test/shortcuts.ts';
import { lineOfKey, type ScenarioScript } from '../../testkit/lab-test/user-scenario.ts';
import type { OwnCluster } from './cluster.ts';
import type { Input } from './model/step.ts';

/** The lines from the key `isUnknown` on in which the names of a result's fields are looked for. */
const NEAR_LINES = 4;

/**
 * For each method of the clerk, a result with which it gives up, aborts, or refuses to change anything, if the model has one. A
 * correct solution may never return these, so the constants in the lab's code are tried.
 */
export function refusalsOf({ lab, code, calls }: OwnCluster, script: ScenarioScript): Results {
  const { isUnknown, level, steps, initial } = lab.model ?? {};
  const candidates = isUnknown || level ? candidatesIn(script) : [];
  const refuses = (input: Input, result: string): boolean => {
    try {
      if (code.isUnknown({ node: 'clerk 0', ...input, result }, () => [])) return true;
      return level !== undefined && code.accesses('clerk 0', input, result).ends === 'abort';
    } catch (error) {
      if (error instanceof PropertyViolated || error instanceof Inconclusive) return false;
      throw error;
    }
  };
  const unchanging = (input: Input): string | undefined => {
    const outcomes = steps ? code.outcomes(JSON.stringify(initial), input) : [];
    return outcomes.length > 1 ? outcomes.find(({ state }) => state === JSON.stringify(initial))?.result : undefined;
  };
  const inputs = new Map(calls.map(({ input }) => [input.method, input]));
  const refusals = [...inputs].flatMap(([method, input]) => {
    const result = candidates.find((each) => refuses(input, each)) ?? unchanging(input);
    return result === undefined ? [] : [[`clerk.${method}`, result] as const];
  });
  return Object.fromEntries(refusals);
}

function candidatesIn(script: ScenarioScript): string[] {
  const texts = new Set(script.code.match(/"[\w -]{1,30}"/g));
  const plain = [...texts, 'false', 'true', 'null', '-1', '""'];
  const line = lineOfKey(script, ['model', 'isUnknown']) ?? 1;
  const near = script.code.split('\n').slice(line - 1, line - 1 + NEAR_LINES);
  const names = new Set(near.join('\n').match(/(?<=\.|\{ )[a-z]\w*/gi));
  return [...plain, ...[...names].flatMap((name) => plain.map((value) => `{"${name}":${value}}`))];
}
