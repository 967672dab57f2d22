import { ParseError } from 'porcupine-ts';
import type { Value } from '../../history.ts';
import type { JepsenOperation } from '../jepsen.ts';
import { asValue, isReadStep, isTransaction, type Step } from '../jepsen-values.ts';
import type { Finding, JepsenWorkload } from './workload.ts';

interface Read {
  readonly operation: JepsenOperation;
  /** The keys that it found written. */
  readonly written: ReadonlySet<Value>;
}

/** @see jepsen.tests.long-fork */
export const longFork: JepsenWorkload = {
  id: 'long-fork',
  title: 'keys that are written once and read in groups: no two reads see two writes in opposite orders',
  names: ['write', 'read', 'txn'],
  recognizes(history) {
    const written = new Set<Value>();
    const isOwn = ({ f, value: steps }: JepsenOperation): boolean => {
      if (!isTransaction(steps) || steps[0] === undefined) return false;
      if (f === 'read') return steps.length > 1 && steps.every((step) => isReadStep(step) && (step[2] ?? 1) === 1);
      const [op, key, value] = steps[0];
      const isFirst = written.size < written.add(asValue(key)).size;
      return f === 'write' && steps.length === 1 && /^:?w$/.test(op) && value === 1 && isFirst;
    };
    return history.every(isOwn) && history.some(({ f }) => f === 'read');
  },
  judge(history) {
    const groups = new Map<string, Read[]>();
    const written = new Set<Value>();
    for (const operation of history) {
      const steps = stepsOf(operation);
      for (const [, key] of steps.filter((step) => !isReadStep(step))) {
        if (written.has(asValue(key)))
          throw new ParseError(operation.line, 'one write of each key', `another of ${key}`);
        written.add(asValue(key));
      }
      if (operation.returnAt === undefined || !steps.every(isReadStep)) continue;
      const group = JSON.stringify(steps.map(([, key]) => asValue(key)).sort());
      const read = {
        operation,
        written: new Set(steps.flatMap(([, key, value]) => (asValue(value) === null ? [] : [asValue(key)]))),
      };
      if (groups.get(group)?.push(read) === undefined) groups.set(group, [read]);
    }
    return [...groups.values()].map(forkIn).find((fork) => fork !== undefined) ?? (groups.size > 0 ? 'ok' : 'unread');
  },
};

function stepsOf({ value, line }: JepsenOperation): Step[] {
  if (isTransaction(value) && (value.length === 1 || value.every(isReadStep))) return value;
  throw new ParseError(
    line,
    'one write, such as [[:w 1 1]], or reads, such as [[:r 1 nil] [:r 2 nil]]',
    JSON.stringify(value),
  );
}

/** Without a fork, each read of a group shows all that a read with fewer writes shows. */
function forkIn(reads: Read[]): Finding | undefined {
  reads.sort((a, b) => a.written.size - b.written.size);
  for (const [at, later] of reads.entries()) {
    const earlier = reads[at - 1] ?? later;
    const onlyIn = (one: Read, other: Read) => [...one.written].find((key) => !other.written.has(key));
    const [a, b] = [onlyIn(earlier, later), onlyIn(later, earlier)];
    if (a === undefined) continue;
    const reason = `one read shows the write of ${a} without that of ${b}, and another the write of ${b} without that of ${a}`;
    return { anomaly: 'long-fork', reason, witness: [earlier.operation, later.operation] };
  }
  return undefined;
}
