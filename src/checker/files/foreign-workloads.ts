import { LabsError } from '../../base/errors.ts';
import type { JepsenEvent } from './jepsen-events.ts';
import { isPair, isSequence, isTransaction } from './jepsen-values.ts';

type Operation = Pick<JepsenEvent, 'f' | 'value' | 'line'> & { returnAt: number | undefined };

/** The name of an operation → the workload of Jepsen or Maelstrom that has it, and that nothing here can judge. */
const WORKLOAD_OF: ReadonlyMap<string, string> = new Map([
  ...['send', 'poll', 'assign', 'subscribe'].map((f) => [f, 'kafka'] as const),
  ['echo', 'echo'],
  ['insert', 'g2'],
  ['read-init', 'causal'],
  ['inc', 'monotonic'],
]);

/** @throws LabsError for an event of a workload that nothing here can judge. */
export function refuseForeignEvent({ f, value, line }: JepsenEvent): void {
  const isKafka = f === 'txn' && isTransaction(value) && /^:?(send|poll)$/.test(value[0]?.[0] ?? '');
  const workload = isKafka ? 'kafka' : WORKLOAD_OF.get(f);
  if (workload !== undefined) throw refusal(workload, `line ${line} has :${f}`);
}

/** @throws LabsError for reads and writes that are not those of a register, since every read returns many values. */
export function refuseForeignReads(history: readonly Operation[]): void {
  const reads = history.filter(({ f, returnAt, value }) => f === 'read' && returnAt !== undefined && value !== null);
  const writes = history.filter(({ f }) => f !== 'read');
  const [first] = reads;
  if (first === undefined || !reads.every(({ value }) => typeof value === 'object')) return;
  if (writes.length === 0 || !writes.every(({ f, value }) => f === 'write' && typeof value !== 'object')) return;
  const workload = isPair(first.value) && isSequence(first.value[1]) ? 'sequential' : 'comments (causal-reverse)';
  throw refusal(workload, `single values are written, but line ${first.line} reads a collection`);
}

function refusal(workload: string, sign: string): LabsError {
  return new LabsError('unknown-workload', `labs cannot judge the workload ${workload}: ${sign}`, {
    hint: 'use the checker of the tool that wrote the history; `labs check --list` shows what labs judges',
  });
}
