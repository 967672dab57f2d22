import { SimNode } from '../../harness/nodes/sim-node.ts';
import { isPaused } from '../../harness/obstacles/majority.ts';
import { expectFields, expectValue, type Fields } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import type { Call } from '../play/driver.ts';
import { namesOf } from '../play/handles.ts';

/** A call of a verb, with the nodes that its arguments may name. */
export interface Scope {
  context: Context;
  verb: string;
  servers: readonly SimNode[];
}

/** A kind of argument. It checks what the scenario has passed, and returns what the cluster takes. */
export type Kind = (given: unknown, scope: Scope) => unknown;

export const checked =
  (expected: string, isRight: (given: unknown) => boolean): Kind =>
  (given) => {
    expectValue(isRight(given), expected, given);
    return given;
  };

export const optional =
  (kind: Kind): Kind =>
  (given, scope) =>
    given === undefined ? undefined : kind(given, scope);

export const fields =
  <Options>(all: Fields<Options>): Kind =>
  (given) => {
    expectFields(given as Options, all);
    return given;
  };

export const text = (name: string): Kind => checked(`a string as the ${name}`, (given) => typeof given === 'string');

export const server = (given: unknown, { context, servers }: Scope): SimNode =>
  context.handles.nodeOf(
    given,
    servers.length < context.faults.groups.flat().length ? `one of ${namesOf(servers)}` : 'a server',
    servers,
  );

export const servers: Kind = (given, scope) => scope.context.handles.nodesOf(given, 'server', scope.servers);

/** One node or several, which need not be servers. */
export const nodes: Kind = (given, { context }) => context.handles.nodesOf([given].flat());

export const awakeServer: Kind = (given, scope) => {
  const node = server(given, scope);
  if (isPaused(node)) throw new Mistake(`${scope.verb}() asks ${node.spec.name}, which is paused`, 'resume it first');
  return node;
};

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
