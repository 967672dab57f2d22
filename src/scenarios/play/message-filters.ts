import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { MessageFilter } from '../../sdk/scenario.ts';
import { RaftMethods } from '../../testkit/raft/messages/raft-methods.ts';
import { expectFields, type Fields } from '../expect-value.ts';
import { Filter, type FilteredRun } from './filter.ts';

export const FILTER_FIELDS: Fields<MessageFilter> = {
  kind: ["'request' or 'reply'", (value) => value === 'request' || value === 'reply'],
  from: ['a node or an array of nodes', (value) => value instanceof Object],
  to: ['a node or an array of nodes', (value) => value instanceof Object],
  method: ['a string', (value) => typeof value === 'string'],
  containing: ['a string', (value) => typeof value === 'string'],
  where: ['a function', (value) => typeof value === 'function'],
  count: ['a whole number from 1 on', (value) => Number.isInteger(value) && Number(value) > 0],
};

/** The calls of `drop` and `hold` in a run. */
export class MessageFilters {
  readonly added: Filter[] = [];
  readonly #run: FilteredRun;

  constructor({ driver, handles, cluster }: Omit<FilteredRun, 'methods'>, groups: readonly (readonly SimNode[])[]) {
    this.#run = { driver, handles, cluster, methods: new RaftMethods(driver.world, groups) };
    driver.world.observers.add(this.#run.methods);
  }

  get active(): Filter[] {
    return this.added.filter(({ isActive }) => isActive);
  }

  add(action: 'drop' | 'hold', given: MessageFilter): Filter {
    expectFields(given, FILTER_FIELDS);
    const filter = new Filter(this.#run, action, given);
    this.added.push(filter);
    return filter;
  }

  endAll(): void {
    for (const filter of this.added) filter.end();
  }

  failHeldCalls(): boolean {
    return this.active.map((filter) => filter.failHeldCalls()).includes(true);
  }
}
