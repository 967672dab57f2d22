import { define } from '../../../harness/realm/define.ts';
import type { Persister } from '../../../sdk/rpc.ts';
import type { Probes } from './probes.ts';
import { ownStack, type PromiseProbes } from './promise-probes.ts';

interface Loss {
  path: string;
  value?: unknown;
  kind?: string;
}

/** Only the first values are looked at, and of a list only its ends, because a server persists its whole log again and again. */
const VALUES_MAX = 100;
const WRITTEN_MAX = 8;
const PATH_CHARS_MAX = 80;
const EMPTIED = [Map, Set, WeakMap, WeakSet, Promise, Error, RegExp, ArrayBuffer];

/**
 * Finds the data that JSON loses on its way to the network, the disk or the test, and the private fields that `structuredClone`
 * drops. That may be intended, so it fails nothing.
 */
export class JsonProbes {
  readonly #probes: Probes;
  readonly #promises: PromiseProbes;
  /** The losses of the step's own calls of `JSON.stringify`. Those in a print do not matter. */
  #written: { text: string; loss: Loss; stack: string }[] = [];

  constructor(probes: Probes, promises: PromiseProbes) {
    this.#probes = probes;
    this.#promises = promises;
    const { stringify } = JSON;
    define(JSON, 'stringify', (value: unknown, replacer?: null, space?: number) => {
      const text = stringify(value, replacer, space);
      const loss = replacer || this.#written.length >= WRITTEN_MAX ? undefined : this.#lossIn(value);
      if (loss !== undefined) this.#written.push({ text, loss, stack: ownStack() });
      return text;
    });
  }

  /** Call this once the node has its globals. */
  watchClones(): void {
    const { structuredClone } = globalThis;
    define(globalThis, 'structuredClone', (value: unknown) => {
      const copy = structuredClone(value);
      const loss = this.#probes.privates.length === 0 ? undefined : this.#lossIn(value, 'structuredClone');
      if (loss !== undefined) {
        const text = `structuredClone loses ${`value${loss.path}`.slice(0, PATH_CHARS_MAX)}`;
        this.#promises.note({ kind: 'lost-data', text, stack: ownStack() });
      }
      return copy;
    });
  }

  /** @param name the word for the whole value, such as `reply`. */
  sends(name: string, value: unknown): void {
    const loss = this.#lossIn(value);
    if (loss !== undefined) this.#tell(name, loss, name === 'args' ? ownStack() : '');
  }

  endStep(persister: Persister): void {
    for (const { text, loss, stack } of this.#written.splice(0)) {
      if (persister.readState().includes(text)) this.#tell('state', loss, stack);
      else if (persister.readSnapshot().includes(text)) this.#tell('snapshot', loss, stack);
    }
  }

  #tell(name: string, { path, value, kind }: Loss, stack: string): void {
    const place = (name + path).slice(0, PATH_CHARS_MAX);
    const text = `JSON loses ${kind === undefined ? '' : `the ${kind} in `}${place}`;
    if (value instanceof Promise) this.#promises.misused(value, `ends up in ${place}`);
    else
      this.#promises.note({ kind: 'lost-data', text, stack, site: stack === '' ? this.#probes.latestSite : undefined });
  }

  /** It calls no getter, and makes no Set, which the tests of memory would count as the server's. */
  #lossIn(whole: unknown, copier: 'JSON' | 'structuredClone' = 'JSON'): Loss | undefined {
    const queue: Loss[] = [{ path: '', value: whole }];
    for (const { path, value } of queue) {
      if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) continue;
      if (copier === 'JSON' && 'toJSON' in value) continue;
      const kind = copier === 'JSON' ? EMPTIED.find((each) => value instanceof each)?.name : undefined;
      if (kind !== undefined) return { path, value, kind };
      const [fields] = this.#probes.privates.find(([, read]) => read(value) !== undefined) ?? [];
      if (fields !== undefined) return { path: `${path}.${fields.join(', ')}` };
      if (queue.length > VALUES_MAX) continue;
      const keys = Array.isArray(value)
        ? [0, 1, Math.max(2, value.length - 1)]
        : Object.keys(value).slice(0, VALUES_MAX);
      for (const key of keys) {
        const step = typeof key === 'number' ? `[${key}]` : `.${key}`;
        queue.push({ path: path + step, value: Object.getOwnPropertyDescriptor(value, key)?.value });
      }
    }
    return undefined;
  }
}
