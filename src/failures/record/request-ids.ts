import type { Json } from '../../testkit/lab-test/observed-run/recorded-run.ts';

/** A field of a request that tells who asks, or for which time. */
interface Id {
  name: string;
  value: string;
}

/** The fields that the hand-outs give to requests. All others are the student's, and may identify a request. */
const OF_HAND_OUT = /^(key|value|op|version|servers|gids?|shard|num)$/i;
/** The values that name an operation of the hand-outs, or nothing. */
const OPERATION = /^(op)?(get|put|append|putappend|join|leave|move|query|)(op)?$/i;

/** `clientId 7 and seq 3`; empty for a command without ids. */
export function showIdsIn(command: Json): string {
  return showIds(idsIn(command));
}

export function showIds(ids: readonly Id[]): string {
  return ids.map(({ name, value }) => `${name} ${value}`).join(' and ');
}

export function idsIn(args: Json): Id[] {
  if (typeof args !== 'object' || args === null || Array.isArray(args)) return [];
  return Object.entries(args).flatMap(([name, value]): Id[] => {
    if (OF_HAND_OUT.test(name)) return [];
    if (typeof value === 'object') return idsIn(value);
    return typeof value === 'boolean' || OPERATION.test(String(value)) ? [] : [{ name, value: String(value) }];
  });
}
