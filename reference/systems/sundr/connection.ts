import type { NodeRuntime } from 'labs/runtime';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import type { Hash } from './blocks.ts';
import type { EndArgs, Signed, Turn, User } from './messages.ts';

export interface UserOptions {
  user: User;
  /** Node id of the server. */
  server: number;
  /** True when new files belong to the user alone, and not to whom their directory belongs. */
  ownsNewFiles?: boolean;
  /** True for a modified client, which changes other people's files without asking whether it may. */
  changesAnything?: boolean;
}

/** A client's memory, which survives a restart. */
interface Memory {
  /** The user's last statement: the server must show it (lecture 18). */
  last: Signed | null;
  turn: number;
  /** The upload that ends a turn, until the server has confirmed it. */
  unfinished: EndArgs | null;
}

/**
 * A client's turns at the server. A client signs once for each operation, and sends the same statement until the server
 * has it. If it signed another one, a server could show the first to some users, and the second to others.
 */
export class Connection {
  readonly #runtime: NodeRuntime<UserOptions>;
  #memory: Memory;

  constructor(runtime: NodeRuntime<UserOptions>) {
    this.#runtime = runtime;
    const saved = runtime.persister.readState();
    this.#memory = saved === '' ? { last: null, turn: 0, unfinished: null } : JSON.parse(saved);
    void this.#finish();
  }

  get last(): Signed | null {
    return this.#memory.last;
  }

  /** Waits for the user's turn. @returns the statements of all users, as the server shows them. */
  async begin(): Promise<readonly Signed[]> {
    await this.#finish();
    const turn: Turn = { user: this.#runtime.options.user, number: this.#memory.turn + 1 };
    this.#remember({ turn: turn.number, unfinished: { ...turn, signed: [], blocks: [] } });
    return callUntilAnswered(this.#runtime, this.#runtime.options.server, 'Begin', turn);
  }

  /** Uploads the user's new statements, none after a refusal, and lets others go on. */
  async end(signed: readonly Signed[], blocks: EndArgs['blocks']): Promise<void> {
    const { turn: number, last } = this.#memory;
    const unfinished = { user: this.#runtime.options.user, number, signed, blocks };
    this.#remember({ unfinished, last: signed.at(-1) ?? last });
    await this.#finish();
  }

  getBlocks(hashes: readonly Hash[]): Promise<unknown[]> {
    const { user, server } = this.#runtime.options;
    return callUntilAnswered(this.#runtime, server, 'GetBlocks', { user, hashes });
  }

  async #finish(): Promise<void> {
    const { unfinished } = this.#memory;
    if (unfinished === null) return;
    await callUntilAnswered(this.#runtime, this.#runtime.options.server, 'End', unfinished);
    if (this.#memory.unfinished === unfinished) this.#remember({ unfinished: null });
  }

  #remember(changes: Partial<Memory>): void {
    this.#memory = { ...this.#memory, ...changes };
    this.#runtime.persister.saveState(JSON.stringify(this.#memory));
  }
}
