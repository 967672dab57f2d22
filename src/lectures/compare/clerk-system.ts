import { shownLine } from '../../base/shown-text.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { Outcome, Request } from '../../sdk/baseline.ts';
import type { GetResult, PutResult } from '../../sdk/kvsrv.ts';

/** Ends every record of a list, which a clerk keeps as one text. */
const END_OF_RECORD = '\n';

/** A submission's clerk has returned a value that its lab does not allow. */
export class WrongReply extends Error {
  constructor(clerk: SimNode, method: string, { got, expected }: { got: unknown; expected: string }) {
    const shown = got === null ? 'nothing' : shownLine(JSON.stringify(got), 100);
    super(`a ${method} by ${clerk.spec.name} returned ${shown}, not ${expected}`);
  }
}

const PUT_RESULTS: readonly unknown[] = ['OK', 'ErrNoKey', 'ErrVersion', 'ErrMaybe'];

/** Lets a submission's clerk make a request for one key. */
export async function askClerk(
  world: World,
  clerk: SimNode,
  { steps }: Request,
  nameOf: (key: string) => string = (key) => key,
): Promise<Outcome | undefined> {
  const [step] = steps;
  switch (step?.op) {
    case 'read': {
      const answer = await world.call(clerk, 'get', [nameOf(step.key)]);
      if (answer === undefined) return undefined;
      const text: unknown = JSON.parse(answer);
      if (typeof text !== 'string')
        throw new WrongReply(clerk, 'get', { got: text, expected: 'a string, which is empty for a missing key' });
      return { status: 'done', accesses: [{ ...step, value: contentOf(text) }] };
    }
    case 'write':
    case 'append': {
      const [method, value] = step.op === 'write' ? ['put', step.value] : ['append', step.value + END_OF_RECORD];
      const answer = await world.call(clerk, method as string, [nameOf(step.key), value]);
      return answer === undefined ? undefined : { status: 'done', accesses: [step] };
    }
    default:
      return { status: 'aborted', reason: 'a clerk reads, writes or appends to one key' };
  }
}

/**
 * The same for a clerk whose puts name a version. A write is a get and a put. If the put is refused, another write has
 * happened since the get, so ours counts as overwritten by that one, and is not repeated.
 */
export async function askVersionedClerk(
  world: World,
  clerk: SimNode,
  { steps }: Request,
): Promise<Outcome | undefined> {
  const [step] = steps;
  if (step?.op !== 'read' && step?.op !== 'write')
    return { status: 'aborted', reason: 'a clerk reads or writes one key' };
  const call = async <T>(method: string, ...args: unknown[]) => {
    const answer = await world.call(clerk, method, [step.key, ...args]);
    return answer === undefined ? undefined : (JSON.parse(answer) as T);
  };
  const get = async () => {
    const found = await call<GetResult | null>('get');
    if (found === undefined) return undefined;
    if (found?.err === 'ErrNoKey') return { value: null, version: 0 };
    if (found?.err === 'OK' && typeof found.value === 'string' && Number.isInteger(found.version)) return found;
    throw new WrongReply(clerk, 'get', { got: found, expected: '{ err, value, version }' });
  };
  let found = await get();
  if (step.op === 'read') return found && { status: 'done', accesses: [{ ...step, value: found.value }] };
  while (found !== undefined) {
    const { version } = found;
    const result = await call<PutResult>('put', step.value, version);
    if (result === undefined) break;
    if (!PUT_RESULTS.includes(result))
      throw new WrongReply(clerk, 'put', { got: result, expected: `one of ${PUT_RESULTS.join(', ')}` });
    // After ErrMaybe, only a new version proves that this put or another one has happened.
    if (result === 'ErrMaybe') found = await get();
    if (result !== 'ErrMaybe' || (found && found.version !== version)) return { status: 'done', accesses: [step] };
  }
  return undefined;
}

/** A register's value, or a list's records. A clerk reads the empty string from a key that was never written. */
function contentOf(text: string): string | null | string[] {
  if (text === '') return null;
  return text.endsWith(END_OF_RECORD) ? text.slice(0, -END_OF_RECORD.length).split(END_OF_RECORD) : text;
}
