/**
 * The stable code of the reason why a history is illegal.
 *
 * | code | a get or write … |
 * | --- | --- |
 * | `phantom` | returned something that nobody wrote |
 * | `torn` | returned part of a value |
 * | `future-read` | returned a value before its write was called |
 * | `dup` | shows one write more than once |
 * | `fork` | disagrees with another get about which write came next, or about what came before an append |
 * | `put-inside` | shows a put's value behind older text, which a put should have replaced |
 * | `order-append` | shows two writes in an order that real time rules out |
 * | `order-read` | shows less than a get that had finished before it |
 * | `stale-read` | returned a value that had been overwritten or extended before it started |
 * | `lost-append` | lacks an append that was acknowledged before it started |
 * | `interleaved-epochs` | two values were both current, in turns |
 * | `enclosed` | a write began and ended while another value was current throughout |
 * | `same-version` | replaced a version that was replaced already, or shows another value for it than others do |
 * | `hidden-write` | took effect, although it was refused |
 * | `wrong-refusal` | was refused for a reason that did not hold |
 * | `no-order` | no order of the operations explains the outputs |
 */
export type Rule =
  | 'phantom'
  | 'torn'
  | 'future-read'
  | 'dup'
  | 'fork'
  | 'put-inside'
  | 'order-append'
  | 'order-read'
  | 'stale-read'
  | 'lost-append'
  | 'interleaved-epochs'
  | 'enclosed'
  | 'same-version'
  | 'hidden-write'
  | 'wrong-refusal'
  | 'no-order';

/** Writes an operation of a partition for a reader. */
export type Label = (operation: number) => string;

/** A violated rule, in the partition's own numbering. */
export interface Finding {
  readonly rule: Rule;
  /** The operations that clash, the surprising one last. */
  readonly culprits: readonly number[];
  /** True when a reader needs no more than the culprits to see the violation, whatever else happened. */
  readonly isWitness?: boolean;
  sentence(label: Label): string;
}
