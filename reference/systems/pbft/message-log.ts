import type { Persister } from 'labs/rpc';
import { DiskLog } from '../shared/disk-log.ts';
import type { Message, Prepared } from './messages.ts';

type Kept = Message<'ViewChange' | 'NewView' | 'PrePrepare' | 'State'> | ({ type: 'Prepared' } & Prepared);

/** The promises of a replica, on its disk. A replica that forgot them in a crash would count as one of the f liars. */
export class MessageLog {
  /** The replica's own view change, or the message that began its view; undefined in view 0. */
  turn: Message<'ViewChange' | 'NewView'> | undefined;
  /** The stable checkpoint, with its state. */
  checkpoint: Message<'State'> | undefined;
  /** The pre-prepares of this view that were accepted, by sequence number. */
  readonly accepted = new Map<number, Message<'PrePrepare'>>();
  /** The latest proofs, of any view. */
  readonly prepared = new Map<number, Prepared>();
  readonly #disk: DiskLog<Kept>;

  constructor(persister: Persister) {
    this.#disk = new DiskLog(persister, {
      apply: (kept) => this.#apply(kept),
      encode: () =>
        JSON.stringify(
          [this.turn, this.checkpoint, ...this.accepted.values(), ...this.prepared.values()].filter(Boolean),
        ),
      restore: (snapshot) => {
        for (const kept of JSON.parse(snapshot)) this.#apply(kept);
      },
    });
  }

  get view(): number {
    return this.turn?.view ?? 0;
  }

  /** False between a view change and the new view. */
  get isActive(): boolean {
    return this.turn?.type !== 'ViewChange';
  }

  /** The low water mark: the paper's h. */
  get low(): number {
    return this.checkpoint?.stable.n ?? 0;
  }

  keep(kept: Kept): void {
    this.#disk.append(kept);
  }

  #apply(kept: Kept): void {
    if (kept.type === 'PrePrepare') this.accepted.set(kept.n, kept);
    else if (kept.type === 'Prepared') this.prepared.set(kept.prePrepare.n, kept);
    else if (kept.type === 'State') {
      this.checkpoint = kept;
      for (const table of [this.accepted, this.prepared]) dropUpTo(this.low, table);
    } else {
      this.turn = kept;
      this.accepted.clear();
      for (const each of kept.type === 'NewView' ? kept.prePrepares : []) this.accepted.set(each.n, each);
      dropUpTo(this.low, this.accepted);
    }
  }
}

export function dropUpTo(last: number, table: Map<number, unknown>): void {
  for (const n of table.keys()) if (n <= last) table.delete(n);
}
