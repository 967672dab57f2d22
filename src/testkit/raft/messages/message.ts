import type { Rpc } from '../../../harness/network/rpc.ts';

/** An RPC, from a run that is going on or from a record. The rules for single steps know one by the identity of this object. */
export interface Message {
  readonly from: number;
  readonly to: number;
  readonly method: string;
  /** JSON, as is the reply. */
  readonly args: string;
  reply?: string;
}

const SHORT_CHARS_MAX = 400;

export function messageOf({ from, to, method, args }: Rpc): Message {
  return { from: from.id, to: to.id, method, args };
}

/** Longer messages carry entries. It is not worth parsing them for their term, which short messages tell as well. */
export function isShort(text: string): boolean {
  return text.length <= SHORT_CHARS_MAX;
}
