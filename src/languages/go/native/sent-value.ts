import type { Value } from '../../../harness/nodes/variables/value.ts';
import { type GoType, KIND } from '../release/layouts/go-types.ts';
import type { NotedValue } from '../wasm/process-notes.ts';

export interface SentType extends GoType {
  /** True for a string and a slice of bytes. */
  isText: boolean;
  /** Remembers whether its values are left out of a struct. */
  isHidden?: boolean;
  fieldNames: readonly string[];
}

/** The type of a value that was too large or too deep to send. */
export const UNSENT: SentType = {
  address: 1,
  name: '',
  kind: 0,
  size: 0,
  isDirect: false,
  isText: false,
  fieldNames: [],
};

/** The copy of a value that a native process has sent (`src/languages/go/guest/native/node/values.go`). */
export class SentValue implements NotedValue {
  readonly type: SentType;
  /** The address in a pointer or a channel, or the length of a text, a list or a map. */
  readonly number: number;
  /** The memory of a scalar or a text, with one character for each byte. */
  readonly data: string;
  at = 0;
  /** Of a part that several values share. */
  shown: Value | undefined;
  /** The content, the fields, the last elements, or keys and elements in turn; undefined for nil. */
  parts: (SentValue | undefined)[] = [];

  constructor(type: SentType, number: number, data: string) {
    this.type = type;
    this.number = number;
    this.data = data;
  }

  get address(): number {
    return this.number;
  }

  get target(): SentValue | undefined {
    if (this.type === UNSENT) throw new RangeError('a value is too large');
    const { kind } = this.type;
    return kind === KIND.pointer || kind === KIND.interface ? this.parts[0]?.target : this;
  }

  get isInteger(): boolean {
    return this.type.kind > KIND.bool && this.type.kind <= KIND.uintptr;
  }

  get scalar(): string | undefined {
    const { type, data } = this;
    if (type.kind === KIND.bool) return String(data !== '\0');
    if (!this.isInteger) return undefined;
    const size = Math.min(data.length, 8);
    let small = 0;
    for (let index = size - 1; index >= 0; index--) small = 256 * small + data.charCodeAt(index);
    if (Number.isSafeInteger(small) && data.charCodeAt(size - 1) < 128) return String(small);
    const bits = Buffer.from(data.padEnd(8, '\0'), 'latin1').readBigUInt64LE();
    return String(type.kind <= KIND.int64 ? BigInt.asIntN(8 * size, bits) : bits);
  }

  get bytes(): string | undefined {
    return this.type.isText ? this.data : undefined;
  }

  get fields(): [name: string, value: SentValue][] {
    const fields: [string, SentValue][] = [];
    for (const name of this.type.fieldNames) {
      const part = this.parts[fields.length];
      if (part === undefined) break;
      fields.push([name, part]);
    }
    return fields;
  }

  items(): SentValue[] {
    const { kind } = this.type;
    return kind === KIND.slice || kind === KIND.array ? this.parts.filter((part) => part !== undefined) : [];
  }
}
