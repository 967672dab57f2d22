import type { SimNode } from './sim-node.ts';

/** A node's code failed: it threw, rejected, or broke the node protocol. The submission is at fault, unless `isOurs`. */
export class NodeError extends Error {
  override name = 'NodeError';
  readonly node: SimNode;
  /** The stack inside the bundle; empty when there is none. */
  readonly nodeStack: string;
  /** True if a promise was rejected, and nothing handled that. */
  readonly isRejection: boolean;
  /** True if our own Go code has broken, without the student's doing. */
  readonly isOurs: boolean;
  /** True if the node is still running, but has returned a value that is not allowed. */
  readonly isAnswer: boolean;

  constructor(
    node: SimNode,
    message: string,
    nodeStack: string,
    { isRejection = false, isOurs = false, isAnswer = false } = {},
  ) {
    super(message);
    this.isRejection = isRejection;
    this.isOurs = isOurs;
    this.isAnswer = isAnswer;
    this.node = node;
    this.nodeStack = nodeStack;
  }
}
