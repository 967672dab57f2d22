import type { Block } from '../bitcoin/block.ts';
import { hashOf } from '../bitcoin/hash.ts';
import type { PublicKey } from '../bitcoin/keys.ts';
import { recordIn, type SignedRecord } from './record.ts';

/** A name that somebody owns. */
export interface Name {
  readonly owner: PublicKey;
  /** Hash of the zone file; null after the name has been revoked. */
  readonly zone: string | null;
}

interface Preorder {
  readonly burnt: number;
  readonly height: number;
}

/** Fee for a name, which is burnt. Short names are scarce, and cost more. */
export function priceOf(name: string): number {
  return Number(10n ** BigInt(Math.max(1, 6 - name.length)));
}

/**
 * The claim that a preorder makes. It covers the author, so that nobody else can use a copy, and a secret salt, so that
 * nobody finds the name by trying likely ones.
 */
export function commitmentTo(name: string, salt: string, author: PublicKey): string {
  return hashOf([name, salt, author]);
}

/** All names after a block. Every server that applies these rules to the same chain has the same names (lecture 20). */
export class NameTable {
  readonly names: Map<string, Name>;
  readonly #preorders: Map<string, Preorder>;

  constructor(before: NameTable | null) {
    this.names = new Map(before === null ? [] : before.names);
    this.#preorders = new Map(before === null ? [] : before.#preorders);
  }

  /** The names after one more block. */
  after({ transactions }: Block, height: number): NameTable {
    const records = transactions.flatMap((transaction) => recordIn(transaction) ?? []);
    if (records.length === 0) return this;
    const next = new NameTable(this);
    for (const record of records) next.#apply(record, height);
    return next;
  }

  /** Applies a record. One that breaks a rule is in the chain like any other, and is ignored. */
  #apply({ record, author, burnt }: SignedRecord, height: number): void {
    if (record.op === 'preorder') {
      if (!this.#preorders.has(record.commitment)) this.#preorders.set(record.commitment, { burnt, height });
      return;
    }
    const { name } = record;
    const current = this.names.get(name);
    if (record.op === 'register') {
      // First come, first served.
      if (current !== undefined) return;
      const preorder = this.#preorders.get(commitmentTo(name, record.salt, author));
      if (preorder === undefined || preorder.burnt < priceOf(name)) return;
      // Who reads a name in a waiting registration is too late: the own preorder would have to be in an earlier block.
      if (preorder.height === height) return;
      this.names.set(name, { owner: author, zone: record.zone });
      return;
    }
    if (current?.owner !== author || current.zone === null) return;
    if (record.op === 'update') this.names.set(name, { owner: author, zone: record.zone });
    if (record.op === 'transfer') this.names.set(name, { owner: record.to, zone: current.zone });
    if (record.op === 'revoke') this.names.set(name, { owner: author, zone: null });
  }
}
