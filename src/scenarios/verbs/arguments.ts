import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { isPaused } from '../../harness/obstacles/majority.ts';
import { expectFields, expectValue, type Fields } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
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
