import { type Diagnostic, NAN_DELAY } from '../../harness/nodes/diagnostic.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';

const STACK_CHARS_MAX = 4_000;

/** Remembers a run's first timer with the delay NaN. It fires at once, so the failure is usually a storm somewhere else. */
export class NanDelays implements Observer {
  readonly diagnostics: (Diagnostic & { node: SimNode })[] = [];

  onNotice(node: SimNode, text: string): void {
    if (this.diagnostics.length > 0 || !text.startsWith(NAN_DELAY)) return;
    this.diagnostics.push({
      node,
      kind: 'warning',
      message: `${node.spec.name} set a timer with the delay NaN, which counts as 1 ms`,
      actual: '',
      hint: 'a timer has the delay NaN, and fires at once; look for an undefined operand, such as a constant that a circular import reads too early',
      stack: text.slice(NAN_DELAY.length, STACK_CHARS_MAX),
    });
  }
}
