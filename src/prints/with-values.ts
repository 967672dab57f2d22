import type { ValuesAt } from '../failures/excerpts/passage.ts';
import type { FullExplanation } from '../failures/explain/explain-run.ts';
import { SlicedRun } from '../failures/slice/sliced-run.ts';
import type { Execution } from '../failures/slice/trace.ts';
import type { Replay } from './replay.ts';
import { valuesAt } from './values-at.ts';

/**
 * Quotes code with the values that a replay has read. Undefined if there was no such replay.
 *
 * @param quote is called twice. The first call only tells which values it asks for.
 */
export async function withValues<Quoted>(
  { explanation: { run } }: FullExplanation,
  replay: Replay,
  quote: (valuesAt: ValuesAt) => Quoted,
): Promise<Quoted | undefined> {
  if (!(run instanceof SlicedRun)) return undefined;
  const asked: Execution[] = [];
  quote((execution) => {
    asked.push(execution);
    return [];
  });
  const values = await valuesAt(asked, run.sources.trace, replay);
  return values && quote(values);
}
