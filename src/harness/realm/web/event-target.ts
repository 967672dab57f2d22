export class Event {
  readonly type: string;
  target: EventTarget | null = null;
  readonly #isCancelable: boolean;
  #isCanceled = false;

  constructor(type: string, init?: { cancelable?: boolean }) {
    this.type = `${type}`;
    this.#isCancelable = Boolean(init?.cancelable);
  }

  get cancelable(): boolean {
    return this.#isCancelable;
  }

  get defaultPrevented(): boolean {
    return this.#isCanceled;
  }

  preventDefault(): void {
    this.#isCanceled = this.#isCancelable;
  }
}

export class CustomEvent<Detail = unknown> extends Event {
  readonly detail: Detail | null;

  constructor(type: string, init?: { detail?: Detail; cancelable?: boolean }) {
    super(type, init);
    this.detail = init?.detail ?? null;
  }
}

type Listener = ((event: Event) => unknown) | { handleEvent(event: Event): unknown };

interface ListenerOptions {
  once?: boolean;
  signal?: EventTarget & { readonly aborted: boolean };
}

/**
 * Events without a tree of targets. Listeners run in the order in which they were added. An error that a listener
 * throws ends the node, after the other listeners have run.
 */
export class EventTarget {
  /** Type → the listeners of such events, each with whether it runs only once. */
  readonly #listeners = new Map<string, Map<Listener, boolean>>();

  addEventListener(type: string, listener?: Listener | null, options?: boolean | ListenerOptions): void {
    const { once = false, signal } = typeof options === 'object' ? options : {};
    if (!listener || signal?.aborted) return;
    const listeners = this.#listeners.get(type) ?? new Map<Listener, boolean>();
    this.#listeners.set(type, listeners);
    if (listeners.has(listener)) return;
    listeners.set(listener, once);
    signal?.addEventListener('abort', () => this.removeEventListener(type, listener));
  }

  removeEventListener(type: string, listener?: Listener | null): void {
    if (listener) this.#listeners.get(type)?.delete(listener);
  }

  dispatchEvent(event: Event): boolean {
    event.target = this;
    const listeners = this.#listeners.get(event.type) ?? new Map<Listener, boolean>();
    // A copy: a listener that is added meanwhile waits for the next event. One that is removed meanwhile does not run.
    for (const [listener, once] of [...listeners]) {
      if (!listeners.has(listener)) continue;
      if (once) listeners.delete(listener);
      try {
        if (typeof listener === 'function') listener.call(this, event);
        else listener.handleEvent(event);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
    return !event.defaultPrevented;
  }
}
