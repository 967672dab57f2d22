import type {
  CasInput,
  CasOutput,
  KvInput,
  KvOutput,
  Operation,
  QueueInput,
  QueueOutput,
  VersionedKvInput,
  VersionedKvOutput,
  VersionedValue,
} from '../src/index.ts';
import { casRegisterModel, kvModel, queueModel, versionedKvModel } from '../src/index.ts';
import type { AnyModel } from './searched.ts';

/** Draws a whole number below the limit. */
type Random = (limit: number) => number;

/**
 * What goes wrong at one operation. `lost`: it has no effect. `doubled`: an earlier one takes effect again. `stale`: it is
 * answered from an earlier state. `rolled back`: the object returns to an earlier state. `early`: it is answered before its
 * effect. `unseen`: its output is not recorded.
 */
export type Fault = 'lost' | 'doubled' | 'stale' | 'rolled back' | 'early' | 'unseen';

export interface Workload<State = unknown, Input = unknown, Output = unknown> {
  readonly model: AnyModel<State, Input, Output>;
  /** @param id differs for each operation */
  input(random: Random, id: number, state: State): Input;
  answer(state: State, input: Input): Output | undefined;
}

export const queue: Workload<readonly (string | number)[], QueueInput, QueueOutput> = {
  model: queueModel,
  input: (random, item) => (random(2) === 0 ? { op: 'enqueue', item } : { op: 'dequeue' }),
  answer: (state, { op }) => (op === 'dequeue' ? (state[0] ?? null) : undefined),
};

export const register: Workload<number, CasInput<number>, CasOutput<number>> = {
  model: casRegisterModel<number>(-1),
  input: (random, value) => (random(2) === 0 ? { op: 'write', value } : { op: 'read' }),
  answer: (value, { op }) => (op === 'read' ? { value } : undefined),
};

export const store: Workload<string, KvInput, KvOutput> = {
  model: kvModel,
  input(random, id) {
    if (id === 0 && random(3) === 0) return { op: 'put', key: 'k', value: '' };
    if (random(5) < 2) return { op: 'get', key: 'k' };
    return { op: random(4) === 0 ? 'put' : 'append', key: 'k', value: `${id.toString(36)};` };
  },
  answer: (state, { op }) => (op === 'get' ? state : undefined),
};

export const versionedStore: Workload<VersionedValue, VersionedKvInput, VersionedKvOutput> = {
  model: versionedKvModel,
  input: (random, id, { version }) =>
    random(2) === 0
      ? { op: 'get', key: 'k' }
      : { op: 'put', key: 'k', value: `${id}`, version: Math.max(0, version - (random(4) === 0 ? 1 : 0)) },
  answer(state, input) {
    if (input.op === 'get') return state;
    return input.version === state.version ? 'OK' : state.version === 0 ? 'ErrNoKey' : 'ErrVersion';
  },
};

/** A history of up to 13 operations with distinct values, of which some are pending and some have one of the faults. */
export function plantedHistory<State, Input, Output>(
  { model, input: draw, answer }: Workload<State, Input, Output>,
  faults: readonly Fault[],
  seed: number,
): Operation<Input, Output>[] {
  const random = randomFrom(seed);
  const length = 4 + random(10);
  const overlap = 1 + random(8);
  const pendingPercent = 10 * random(4);
  const operations: Operation<Input, Output>[] = [];
  const states = [model.init()];
  const apply = (input: Input) => {
    const step = model.step(states.at(-1)!, input, undefined, { shouldStop: () => false });
    if (step.ok) states.push(step.state);
  };
  for (let id = 0; id < length; id++) {
    const fault = random(4) === 0 ? faults[random(faults.length)] : undefined;
    const earlier = states[random(states.length)]!;
    if (fault === 'rolled back') states.push(earlier);
    if (fault === 'doubled' && id > 0) apply(operations[random(id)]!.input);
    const input = draw(random, id, states.at(-1)!);
    const output = fault === 'unseen' ? undefined : answer(fault === 'stale' ? earlier : states.at(-1)!, input);
    const isPending = random(100) < pendingPercent;
    if (fault !== 'lost' && !(isPending && random(2) === 0)) apply(input);
    const at = 2 * (fault === 'early' ? random(id) : id);
    const call = { clientId: id, input, callAt: at - random(overlap) };
    operations.push(isPending ? call : { ...call, output, returnAt: at + random(overlap) });
  }
  return operations;
}

/** @see Steele & Vigna, splitmix32 */
function randomFrom(seed: number): Random {
  let state = seed;
  return (limit) => {
    state = (state + 0x9e3779b9) | 0;
    let mixed = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
    return Math.floor((limit * ((mixed ^ (mixed >>> 15)) >>> 0)) / 2 ** 32);
  };
}
