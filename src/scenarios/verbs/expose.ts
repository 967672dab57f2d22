import { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Context } from '../play/context.ts';
import type { Call } from '../play/driver.ts';
import type { Kind, Scope } from './arguments.ts';

/** How a scenario sees a member of one of the testkit's objects. */
export interface Verb {
  takes?: readonly Kind[];
  /** In place of `takes`, the kind of the whole list of arguments. */
  takesAll?: Kind;
  /** Present if the scenario has to await it. @param begin calls the member. */
  // biome-ignore lint/suspicious/noExplicitAny: each policy knows the result and the arguments of its verbs.
  waits?(begin: () => any, scope: Scope & { call: Call; args: any[] }): Promise<unknown>;
  /** Makes what the scenario gets. By default, nodes become their handles. */
  // biome-ignore lint/suspicious/noExplicitAny: the same.
  gives?(result: any, scope: Scope): unknown;
}

export type Table<Verbs> = { readonly [Name in keyof Verbs]: Verb };

/** Offers a scenario those members of an object that a table names. @param servers those that arguments may name. */
export function expose<Verbs>(
  context: Context,
  target: object,
  table: Table<Verbs>,
  servers: readonly SimNode[] = [],
): Verbs {
  const { driver } = context;
  const exposed: Record<string, unknown> = {};
  for (const [verb, { takes = [], takesAll, waits, gives = handleOf }] of Object.entries<Verb>(table)) {
    const member: unknown = Reflect.get(target, verb);
    const scope = { context, verb, servers };
    const argsOf = (given: unknown[]): unknown[] =>
      takesAll ? (takesAll(given, scope) as unknown[]) : takes.map((kind, at) => kind(given[at], scope));
    if (typeof member !== 'function') {
      if (member !== undefined)
        exposed[verb] = gives(Array.isArray(member) ? Object.freeze([...member]) : member, scope);
    } else if (waits === undefined) {
      exposed[verb] = driver.action((...given: unknown[]) => gives(member.apply(target, argsOf(given)), scope));
    } else {
      const work = (call: Call, ...given: unknown[]): Promise<unknown> => {
        const args = argsOf(given);
        return waits(() => member.apply(target, args), { ...scope, call, args });
      };
      exposed[verb] = driver.wait(verb, work, (result) => gives(result, scope));
    }
  }
  return exposed as Verbs;
}

/** An object is copied, because a history may have the original, which the scenario must not change. */
function handleOf(value: unknown, scope: Scope): unknown {
  const { handles, driver } = scope.context;
  if (value instanceof SimNode) return handles.of(value);
  if (!Array.isArray(value))
    return value instanceof Object ? driver.strict(`the result of ${scope.verb}()`, { ...value }) : value;
  const items = value.map((item) => handleOf(item, scope));
  return Object.isFrozen(value) ? Object.freeze(items) : items;
}
