import type { History, Operation } from '../../../../src/checker/history.ts';
import { someChoice, someOrder } from './choices.ts';
import { afterWrites, byNothing, bySession, committedSets, shows } from './executions.ts';
import { isPrefix, readsOf, type Step, writesOf } from './versions.ts';

type Kind = 'read' | 'write';

/**
 * Terry et al. 1994, §3, for each key: its writes have one order, and each read sees a beginning of that order. At one
 * client, an event of the second kind sees, or comes after, all that an earlier event of the first kind saw or wrote.
 * Reads show only committed versions, and the writes of their own transaction.
 */
export function keepsGuarantee(history: History, first: Kind, second: Kind): boolean {
  const keys = [...new Set(history.flatMap(({ accesses }) => accesses.map(({ key }) => key)))];
  return committedSets(history).some((committed) =>
    keys.every((key) => {
      const reads = readsOf(committed).filter((read) => read.key === key);
      const writes = writesOf(committed).filter((write) => write.key === key);
      return someOrder([...new Set(writes.map(({ by }) => by))], byNothing, (order) =>
        someChoice(
          reads.map((read) => agesOf(read, order)),
          (ages) => {
            const events = [
              ...reads.flatMap((read, at) => eventsOfRead(read, ages[at]!, order)),
              ...order.map((by, at): Event => ({ kind: 'write', by, phase: 1, age: at + 1 })),
            ];
            return events.every((a) =>
              events.every((b) => {
                const isEarlier = a.by === b.by ? a.phase < b.phase : bySession(a.by, b.by);
                if (a.kind !== first || b.kind !== second || !isEarlier) return true;
                return second === 'write' ? a.age < b.age : a.age <= b.age;
              }),
            );
          },
        ),
      );
    }),
  );
}

interface Event {
  readonly kind: Kind;
  readonly by: Operation;
  /** A transaction reads what others wrote, in turn; writes; and reads what it wrote. */
  readonly phase: number;
  /** The number of the key's versions up to this one. */
  readonly age: number;
}

function ownWrites({ by, at, key }: Step): Step[] {
  return writesOf([by]).filter((write) => write.key === key && write.at < at);
}

/** The numbers of versions after which a transaction would read this value. */
function agesOf(read: Step, order: readonly Operation[]): number[] {
  const { by, at, key, value } = read;
  const isList = Array.isArray(value);
  const all = order.reduce(afterWrites, {})[key] ?? [];
  if (isList && !isPrefix(value, all)) return [];
  return [...Array(order.length + 1).keys()].filter((age) => {
    const others = order.slice(0, age);
    if (isList ? others.includes(by) : others.at(-1) === by) return false;
    return shows(value, afterWrites(others.reduce(afterWrites, {}), { accesses: by.accesses.slice(0, at) })[key]);
  });
}

function eventsOfRead(read: Step, age: number, order: readonly Operation[]): Event[] {
  const { by, at, value } = read;
  const ofOthers: Event = { kind: 'read', by, phase: at / by.accesses.length, age };
  if (ownWrites(read).length === 0) return [ofOthers];
  return [...(Array.isArray(value) ? [ofOthers] : []), { kind: 'read', by, phase: 2, age: order.indexOf(by) + 1 }];
}
