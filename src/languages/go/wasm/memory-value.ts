import { type GoType, KIND } from '../release/layouts/go-types.ts';
import { wholeAt } from '../release/layouts/go-values.ts';
import type { NotedModule, NotedValue } from './process-notes.ts';

type Memory = Pick<NotedModule, 'instance' | 'types'>;

/** Half of V8's limit for a string, beyond which Node throws an error that is no RangeError. */
const TEXT_BYTES_MAX = 2 ** 28;

/** The string at an address, with one character for each byte. */
export function stringAt({ instance, types }: Memory, at: number): string {
  const start = types.word(at);
  const length = types.word(at + 8);
  if (length > TEXT_BYTES_MAX) throw new RangeError('a text is too long');
  return instance.bytes.toString('latin1', start, start + length);
}

/**
 * A value in the memory of a program. One on a stack can be read only during its note.
 *
 * @throws RangeError from each method for an address outside of the memory.
 */
export class MemoryValue implements NotedValue {
  readonly type: GoType;
  readonly at: number;
  readonly #memory: Memory;

  constructor(memory: Memory, type: GoType, at: number) {
    this.#memory = memory;
    this.type = type;
    this.at = at;
  }

  get address(): number {
    return this.#memory.types.word(this.at);
  }

  get target(): NotedValue | undefined {
    const { types } = this.#memory;
    const { kind } = this.type;
    if (kind !== KIND.pointer && kind !== KIND.interface) return this;
    if (this.address === 0) return undefined;
    const [type, at] =
      kind === KIND.pointer
        ? [types.part(this.type), this.address]
        : types.content(this.at, types.count(this.type) > 0)!;
    return new MemoryValue(this.#memory, type, at).target;
  }

  get isInteger(): boolean {
    return this.type.kind > KIND.bool && this.type.kind <= KIND.uintptr;
  }

  get scalar(): string | undefined {
    const isWhole = this.isInteger || this.type.kind === KIND.bool;
    return isWhole ? wholeAt(this.#memory.instance, this.type, this.at) : undefined;
  }

  get bytes(): string | undefined {
    const { kind } = this.type;
    const isText =
      kind === KIND.string || (kind === KIND.slice && this.#memory.types.part(this.type).kind === KIND.uint8);
    return isText ? stringAt(this.#memory, this.at) : undefined;
  }

  get fields(): [name: string, value: NotedValue][] {
    if (this.type.kind !== KIND.struct) return [];
    const fields = this.#memory.types.fields(this.type);
    return fields.map(({ name, type, offset }) => [name, new MemoryValue(this.#memory, type, this.at + offset)]);
  }

  *items(): Generator<NotedValue> {
    const { types } = this.#memory;
    const { kind } = this.type;
    if (kind !== KIND.slice && kind !== KIND.array) return;
    const [first, count] =
      kind === KIND.slice ? [this.address, types.word(this.at + 8)] : [this.at, types.count(this.type)];
    const element = types.part(this.type);
    for (let index = 0; index < count; index++)
      yield new MemoryValue(this.#memory, element, first + index * element.size);
  }
}
