import { dirname, join } from 'node:path';
import { ChildPool, type ChildPoolOptions } from '../../harness/nodes/process/child.ts';
import { BrokenChannel } from '../../harness/nodes/process/frames.ts';
import { describeDeath } from '../../harness/nodes/process/nodes-died.ts';
import type { OpenRealm, Realm, RealmOwner } from '../protocol.ts';
import { CHILD_SCRIPT, TO_CHILD } from './turns.ts';

/** The most children that wait for another run of their script. */
const KEPT_MAX = 4;

/** Runs scenarios in sandboxed children. A child never sees a submission or a second script, which it could read or answer for. */
export class SandboxedRealms {
  readonly #options: ChildPoolOptions;
  readonly #pools = new Map<string, ChildPool>();

  constructor({ sandbox, ...options }: Omit<ChildPoolOptions, 'spares'>) {
    this.#options = { ...options, sandbox: { ...sandbox, main: join(dirname(sandbox.main), CHILD_SCRIPT) }, spares: 0 };
  }

  readonly open: OpenRealm = (code, owner) => {
    if (!this.#pools.has(code) && this.#pools.size === KEPT_MAX) this.close();
    const pool = this.#pools.get(code) ?? new ChildPool(this.#options);
    this.#pools.set(code, pool);
    return openIn(pool, code, owner);
  };

  /** See {@link ChildPool.beginTest}. */
  beginTest(): void {
    for (const pool of this.#pools.values()) pool.beginTest();
  }

  /** See {@link ChildPool.hasUsedDied}. */
  hasUsedDied(): boolean {
    return [...this.#pools.values()].some((pool) => pool.hasUsedDied());
  }

  close(): void {
    for (const pool of this.#pools.values()) pool.close();
    this.#pools.clear();
  }
}

/** `serve-realms.ts` is the other end. */
function openIn(pool: ChildPool, code: string, owner: RealmOwner): Realm {
  const child = pool.take();
  let breakage: BrokenChannel | undefined;
  let isOpen = true;
  let batches = 0;

  function runBatch(): void {
    batches--;
    exchange(TO_CHILD.proceed, '');
  }

  function exchange(kind: number, text: string): string | undefined {
    try {
      for (let next = { kind, text }; isOpen;) {
        child.request.uint32(next.kind).text(next.text);
        const { effects: said, notes: turn } = child.exchange();
        if (turn.endsWith('queued')) {
          batches++;
          queueMicrotask(runBatch);
        }
        if (turn.startsWith('done')) return said;
        next = { kind: TO_CHILD.proceed, text: owner.answer(said) };
      }
    } catch (error) {
      // Requests and answers that are nested without end overflow our stack.
      breakage = error instanceof BrokenChannel ? error : new BrokenChannel(String(error));
      isOpen = false;
      owner.onBroken();
    }
    return undefined;
  }

  exchange(TO_CHILD.open, code);
  return {
    enter: (text) => exchange(TO_CHILD.enter, text),
    async close() {
      isOpen = false;
      if (breakage !== undefined) return describeDeath(await pool.death(child, breakage), 'its code');
      if (batches === 0) pool.giveBack(child);
      else child.close();
      return undefined;
    },
  };
}
