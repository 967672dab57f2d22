import { DOMException } from './dom-exception.ts';
import { Event, EventTarget } from './event-target.ts';

export class AbortSignal extends EventTarget {
  aborted = false;
  reason: unknown = undefined;
  onabort: ((event: Event) => unknown) | null = null;

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal();
    abort(signal, reason);
    return signal;
  }

  /** A signal that aborts after `delayMs` of virtual time. */
  static timeout(delayMs: number): AbortSignal {
    const signal = new AbortSignal();
    const reason = () => new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    setTimeout(() => abort(signal, reason()), delayMs);
    return signal;
  }

  /** A signal that aborts with the first of `signals` that does, for the same reason. */
  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const first = new AbortSignal();
    for (const signal of signals) {
      if (signal.aborted) abort(first, signal.reason);
      else signal.addEventListener('abort', () => abort(first, signal.reason), { signal: first });
    }
    return first;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }
}

export class AbortController {
  readonly signal = new AbortSignal();

  abort(reason?: unknown): void {
    abort(this.signal, reason);
  }
}

function abort(signal: AbortSignal, reason: unknown): void {
  if (signal.aborted) return;
  signal.aborted = true;
  signal.reason = reason === undefined ? new DOMException('This operation was aborted', 'AbortError') : reason;
  const listener = (event: Event) => signal.onabort?.(event);
  signal.addEventListener('abort', listener);
  signal.dispatchEvent(new Event('abort'));
}
