import { type DoneAccess, numberOf, type Request, taggedNumber } from 'labs/baseline';

/** Registers that a client sees and changes within a transaction. */
export interface Registers {
  read(key: string): Promise<string | null>;
  write(key: string, value: string): unknown;
}

/** Carries out the steps of a request, one after the other. */
export async function executeSteps(
  registers: Registers,
  request: Request<'read' | 'write' | 'add'>,
): Promise<DoneAccess[]> {
  const accesses: DoneAccess[] = [];
  for (const step of request.steps) {
    const { op, key } = step;
    const before = op === 'write' ? null : await registers.read(key);
    if (op !== 'write') accesses.push({ op: 'read', key, value: before });
    if (op === 'read') continue;
    const value = op === 'write' ? step.value : taggedNumber(numberOf(before) + step.amount, request);
    await registers.write(key, value);
    accesses.push({ op: 'write', key, value });
  }
  return accesses;
}
