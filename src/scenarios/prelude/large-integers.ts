import { define } from '../../harness/realm/define.ts';
import { parseExactly, writable } from '../exact-json.ts';

/** A number cannot hold every `int64`. Such an integer of a node in Go reaches a test as a BigInt, which can be compared and passed back. */
export class LargeIntegers {
  isOn = false;
  /** True once the script has asked for the type of one, or has converted it. What it concludes from then on is in doubt. */
  isTakenForNumber = false;
  /** The large numbers that the script has given out. They come back as they were. */
  readonly #sent = new Set<string>();

  /** Switches this on, for nodes in Go. */
  install(): void {
    this.isOn = true;
    const watched = <Target extends object>(target: Target): Target =>
      new Proxy(target, {
        apply: (real, self, args) => {
          this.onType(typeof args[0]);
          return Reflect.apply(real as () => unknown, self, args);
        },
      });
    for (const name of ['isInteger', 'isSafeInteger', 'isFinite', 'parseInt', 'parseFloat'] as const)
      define(Number, name, watched(Number[name]));
    for (const name of ['Number', 'parseInt', 'parseFloat'] as const)
      define(globalThis, name, watched(globalThis[name]));
    define(BigInt.prototype, 'toJSON', function (this: bigint) {
      return writable(this);
    });
  }

  /** @param type the result of a `typeof`, which is returned. */
  onType(type: string): string {
    this.isTakenForNumber ||= this.isOn && type === 'bigint';
    return type;
  }

  onSend(value: number): void {
    if (!Number.isSafeInteger(value) && Number.isInteger(value)) this.#sent.add(String(value));
  }

  parse(text: string): unknown {
    if (!this.isOn) return JSON.parse(text);
    return parseExactly(text, (digits) => (this.#sent.has(digits) ? Number(digits) : BigInt(digits)));
  }
}
