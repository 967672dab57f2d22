type Listener = ((...args: never[]) => unknown) & {
  /** The function for which this one stands, if it is to be called only once. */
  listener?: Listener;
};

/** Node's `EventEmitter`. It warns of no leak. */
export class Emitter {
  static defaultMaxListeners = 10;
  readonly #listeners = new Map<unknown, readonly Listener[]>();
  #maxListeners: number | undefined;

  on(name: unknown, listener: Listener): this {
    return this.#add(name, listener, (others) => [...others, listener]);
  }

  addListener(name: unknown, listener: Listener): this {
    return this.on(name, listener);
  }

  prependListener(name: unknown, listener: Listener): this {
    return this.#add(name, listener, (others) => [listener, ...others]);
  }

  once(name: unknown, listener: Listener): this {
    return this.on(name, this.#onlyOnce(name, listener));
  }

  prependOnceListener(name: unknown, listener: Listener): this {
    return this.prependListener(name, this.#onlyOnce(name, listener));
  }

  /** Removes one entry of a listener: the last. */
  off(name: unknown, listener: Listener): this {
    const all = this.rawListeners(name);
    const at = all.findLastIndex((each) => each === listener || each.listener === listener);
    if (at < 0) return this;
    all.splice(at, 1);
    if (all.length === 0) this.#listeners.delete(name);
    else this.#listeners.set(name, all);
    if (this.#listeners.has('removeListener')) this.emit('removeListener', name, listener.listener ?? listener);
    return this;
  }

  removeListener(name: unknown, listener: Listener): this {
    return this.off(name, listener);
  }

  removeAllListeners(name?: unknown): this {
    const all = [...this.eventNames().filter((each) => each !== 'removeListener'), 'removeListener'];
    for (const each of name === undefined ? all : [name]) {
      for (const listener of this.rawListeners(each).reverse()) this.off(each, listener);
    }
    return this;
  }

  emit(name: unknown, ...args: unknown[]): boolean {
    const listeners = this.#listeners.get(name) ?? [];
    if (name === 'error' && listeners.length === 0) {
      throw args[0] instanceof Error ? args[0] : new Error(`Unhandled error. (${String(args[0])})`);
    }
    for (const listener of listeners) listener.apply(this, args as never[]);
    return listeners.length > 0;
  }

  rawListeners(name: unknown): Listener[] {
    return [...(this.#listeners.get(name) ?? [])];
  }

  listeners(name: unknown): Listener[] {
    return this.rawListeners(name).map((each) => each.listener ?? each);
  }

  listenerCount(name: unknown, listener?: Listener): number {
    if (listener === undefined) return this.#listeners.get(name)?.length ?? 0;
    return this.listeners(name).filter((each) => each === listener).length;
  }

  eventNames(): unknown[] {
    return [...this.#listeners.keys()];
  }

  setMaxListeners(count: number): this {
    this.#maxListeners = count;
    return this;
  }

  getMaxListeners(): number {
    return this.#maxListeners ?? Emitter.defaultMaxListeners;
  }

  #add(name: unknown, listener: Listener, place: (others: readonly Listener[]) => Listener[]): this {
    if (typeof listener !== 'function') throw new TypeError(`the listener must be a function, but is ${listener}`);
    if (this.#listeners.has('newListener')) this.emit('newListener', name, listener.listener ?? listener);
    this.#listeners.set(name, place(this.#listeners.get(name) ?? []));
    return this;
  }

  #onlyOnce(name: unknown, listener: Listener): Listener {
    let hasRun = false;
    const wrapper = (...args: never[]): unknown => {
      if (hasRun) return undefined;
      hasRun = true;
      this.off(name, wrapper);
      return listener.apply(this, args);
    };
    return Object.assign(wrapper, { listener });
  }
}

/** The arguments of the next event of a name. Rejects if an `error` comes first. */
export function once(emitter: Emitter, name: unknown): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    const onEvent = (...args: unknown[]): void => {
      emitter.off('error', onError);
      resolve(args);
    };
    const onError = (error: unknown): void => {
      emitter.off(name, onEvent);
      reject(error);
    };
    emitter.once(name, onEvent);
    if (name !== 'error') emitter.once('error', onError);
  });
}
