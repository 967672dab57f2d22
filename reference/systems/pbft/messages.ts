import { fnv1a } from 'labs/fnv1a';
import type { Command, MachineState, Result } from '../shared/register-machine.ts';

/** The messages of Castro & Liskov 1999, section 4. `n` is a sequence number. */
export type Body =
  | ({ type: 'Request' } & Command)
  | { type: 'PrePrepare'; view: number; n: number; request: Message<'Request'> | null }
  | { type: 'Prepare'; view: number; n: number; digest: string }
  | { type: 'Commit'; view: number; n: number; digest: string }
  | ({ type: 'Reply'; view: number; client: number } & Result)
  | { type: 'Checkpoint'; n: number; digest: string }
  | { type: 'State'; stable: Stable; state: MachineState }
  | { type: 'ViewChange'; view: number; stable: Stable; prepared: Prepared[] }
  | { type: 'NewView'; view: number; viewChanges: Message<'ViewChange'>[]; prePrepares: Message<'PrePrepare'>[] };

export interface Signature {
  by: number;
  signature: string;
}

export type Message<Type extends Body['type'] = Body['type']> = Extract<Body, { type: Type }> & Signature;

/** The proof that a request was prepared: its pre-prepare, and 2f matching prepares. */
export interface Prepared {
  prePrepare: Message<'PrePrepare'>;
  prepares: Message<'Prepare'>[];
}

/** A checkpoint, and the 2f + 1 messages that make it stable. The empty state at 0 needs none. */
export interface Stable {
  n: number;
  proof: Message<'Checkpoint'>[];
}

/** A quick hash is enough here, because no liar searches for collisions. */
export function digestOf(value: unknown): string {
  return fnv1a(JSON.stringify(value)).toString(16);
}

/**
 * Signs a message. A hash of signer and text stands in for a signature, which would take far longer. So
 * a changed message is noticed, and programs keep the rule that they sign in their own name alone.
 */
export function sign<B extends Body>(body: B, by: number): B & Signature {
  return { ...body, by, signature: digestOf([by, body]) };
}

export function bodyOf({ by: _, signature: __, ...body }: Message): Body {
  return body;
}

export function isSigned(message: Message): boolean {
  return message.signature === digestOf([message.by, bodyOf(message)]);
}
