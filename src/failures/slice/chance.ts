import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { exprsOf, isOperation, operandsOf } from '../source/syntax.ts';
import { evaluate } from './evaluate.ts';
import { blame, type Lead } from './question.ts';
import type { Sources } from './sources.ts';
import { lastOfEach } from './trace.ts';

/** The statements of a service's step whose result differs between replicas: random numbers, and in Go loops over a map. */
export function sourcesOfChance(sources: Sources, step: RecordedStep): Lead[] {
  const { trace } = sources;
  const own = trace.executionsIn(step).filter(({ stmt }) => !isOfRaft(stmt.func));
  return lastOfEach(own).flatMap((execution) => {
    const { stmt } = execution;
    if (trace.program.effectsOf(stmt).includes('chance')) return [blame(1.5, execution, 'is random')];
    const [over] = exprsOf(stmt).flatMap((expr) => (isOperation(expr, 'range', 'keys') ? operandsOf(expr) : []));
    if (over === undefined || !stmt.func.file.endsWith('.go')) return [];
    const text = evaluate(sources, execution, over)?.text;
    if (text === undefined) return [blame(0.8, execution)];
    return text.startsWith('{') ? [blame(1.2, execution, 'goes through a map in random order')] : [];
  });
}
