import { LOADS_PLUGINS } from '../../harness/nodes/diagnostic.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { ruled } from './ruled.ts';
import type { TestRun } from './test-run.ts';

/** The property of such a run's failure. */
export const SIMULATED_CALLS = 'simulated calls';
const STATEMENT = 'the simulation has everything that the program uses';

/** Notices that a program in Go has used something that Linux has and the simulation lacks, such as `os/exec`. */
export class LackingCalls implements Observer {
  #first: { what: string; remedy: string } | undefined;

  onObserve({ spec }: SimNode, topic: string, value: string): void {
    if (topic !== 'lacks' || !/^"[\w./ ]{1,30}"$/.test(value)) return;
    this.#first ??= {
      what: `${spec.name} used ${value.slice(1, -1)}, which labs lacks`,
      remedy: 'do without it, or run `go test`',
    };
  }

  onNotice({ spec }: SimNode, text: string): void {
    if (text !== LOADS_PLUGINS || spec.program !== 'worker') return;
    this.#first ??= {
      what: `the code of ${spec.name} uses plugins, which our tests lack`,
      remedy: 'use only the map and reduce functions that Worker receives',
    };
  }

  /** A run that has failed after such a call has no verdict. */
  excuse(run: TestRun): TestRun {
    if (this.#first === undefined || run.failure === null || run.status === 'harness-error') return run;
    const message = `${this.#first.what}; later, ${run.failure.message}`;
    const hint = `this may be no mistake of yours. To get a verdict, ${this.#first.remedy}`;
    const failure = { ...run.failure, property: SIMULATED_CALLS, statement: STATEMENT, message, hint };
    return ruled(run, 'lacking-call', { is: 'undecided', failure });
  }
}
