import { known } from '../../base/assert.ts';
import type { CodeOfRun } from './code-of-run.ts';
import { type Dependence, dependencesOf, type Use } from './dependences.ts';
import type { Statement } from './own-code.ts';

const LENGTH: Record<Dependence, number> = { value: 0.75, control: 1, potential: 2, state: 3.5 };
/** A statement that only hands a value on adds so little to a distance. */
const PASSING_LENGTH = 0.25;
const DISTANCE_MAX = 5;
const VISITS_MAX = 80;

/** Does a statement hand a value on without computing anything? */
export function onlyPasses(code: CodeOfRun, statement: Statement): boolean {
  return /^(return [a-z]\w*(, \w+)*;?|[\w, ]+ :?= <-[\w.]+:?|[\w.[\]]+ <- \w+)$/.test(code.wholeTextOf(statement));
}

/**
 * The executions that some others depend on, each with its distance from them, the nearest first. The slice of a service's
 * statement ends at Raft.
 *
 * @param only the one kind of dependence to follow; absent: all.
 */
export function dynamicSlice(
  code: CodeOfRun,
  criteria: readonly Use[],
  only?: Dependence,
): { use: Use; distance: number }[] {
  const waiting = criteria.map((use) => ({ use, distance: 0 }));
  const slice = new Map<string, (typeof waiting)[number]>();
  const keyOf = ({ statement, line, text, field }: Use) => JSON.stringify([statement.file, line, text, field]);
  while (waiting.length > 0 && slice.size < VISITS_MAX) {
    const nearest = known(waiting.sort((a, b) => a.distance - b.distance).shift(), 'execution');
    if (slice.has(keyOf(nearest.use))) continue;
    slice.set(keyOf(nearest.use), nearest);
    // The reason why a statement ran says little about one of its arguments.
    const isPart = nearest.use.text !== undefined && nearest.use.text !== '' && nearest.distance > 0;
    for (const [dependence, use] of dependencesOf(code, nearest.use)) {
      if (only !== undefined && dependence !== only) continue;
      const isPassed = dependence === 'value' && onlyPasses(code, use.statement);
      const distance =
        nearest.distance + (isPassed ? PASSING_LENGTH : LENGTH[dependence]) + Number(isPart && dependence !== 'value');
      if (distance <= DISTANCE_MAX) waiting.push({ use, distance });
    }
  }
  return [...slice.values()];
}
