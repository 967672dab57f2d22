import type { Operation } from 'porcupine-ts';
import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { argsOf } from '../lab-test/observations/anomalies.ts';
import { asJson, type NamedCall } from '../lab-test/observations/calls.ts';

type AnyOperation = Operation<{ op: string; key: string }, unknown>;

/** The result of an operation as JSON. Version 0 stands for a key that does not exist. */
export function resultOf(output: unknown): string {
  return asJson(Object(output).version === 0 ? { err: 'ErrNoKey' } : output);
}

export function callOf({ clientId, input }: AnyOperation): NamedCall {
  return { node: String(clientId), method: input.op, args: asJson(argsOf(input)) };
}

/** The last operation of a clerk that has returned, with its result if it has one. */
export function lastCall(
  { history }: { history: { operations(): readonly AnyOperation[] } },
  { node }: { node: SimNode },
): NamedCall & { result?: string } {
  const isOwn = ({ clientId, returnAt }: AnyOperation) => clientId === node.spec.name && returnAt !== undefined;
  const last = known(history.operations().findLast(isOwn), `operation of ${node.spec.name}`);
  return { ...callOf(last), ...(last.output !== undefined && { result: resultOf(last.output) }) };
}
