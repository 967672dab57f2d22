import { codeNote } from '../../../harness/nodes/variables/code-note.ts';
import { CodeRecorder } from '../../../testkit/lab-test/observed-run/code-recorder.ts';
import type { RecordedCode, RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { CodeMap } from '../release/layouts/code-map.ts';
import { switchOf } from '../wasm/hooks/hooks.ts';
import type { NotedModule } from '../wasm/process-notes.ts';
import { variablesAt } from '../wasm/variables/go-variables.ts';
import { GoWatcher } from '../wasm/variables/go-watcher.ts';
import { LineBudget } from '../wasm/variables/line-budget.ts';
import type { Server } from './noted-steps.ts';

const HOOKS = ['line', 'store'] as const;
/** Servers call these parts of a tester, and the package of its network. */
const OF_TESTER = /(^|\/)(labgob|tester\d*)\/|_test\.go:/;

/** The statements and variables of servers, if their module is instrumented. */
export class NotedCode {
  readonly #recorder = new CodeRecorder();
  /** By node. Several servers may run in one process. */
  readonly #watchers = new Map<number, GoWatcher>();
  /** That of the first server. A record has the sites of one module. */
  #map: CodeMap | undefined;
  readonly #budget = new LineBudget('original');
  /** The instances whose hooks are off for now. */
  readonly #muted = new Set<NotedModule['instance']>();
  readonly #parts = new Map<RecordedStep, ReturnType<CodeRecorder['add']>>();
  #isOfTester: readonly boolean[] = [];

  /** @param acting the server of a goroutine, with a step that is open. */
  watch(
    { node, network }: { node: number; network: string },
    { instance, map }: NotedModule,
    acting: (goroutine: number) => Server | undefined,
  ): void {
    if (map === undefined || map !== (this.#map ?? map)) return;
    if (this.#map === undefined)
      this.#isOfTester = map.sites.map(({ place }) => OF_TESTER.test(place) || place.split('/').at(-2) === network);
    this.#map = map;
    if (!this.#watchers.has(node)) this.#watchers.set(node, new GoWatcher(map, 'steps'));
    const watcherOf = (g: number, site: number) =>
      this.#isOfTester[site] ? undefined : this.#watchers.get(acting(g)?.node ?? -1);
    instance.listen('line', (_value, g, _sp, site) => {
      const watcher = watcherOf(g, site);
      watcher?.onLine(g, site);
      if (!watcher || this.#budget.spend()) return;
      this.#muted.add(instance);
      for (const hook of HOOKS) instance.bytes[switchOf(hook)] = 0;
    });
    instance.listen('store', (address, g, sp, site) => watcherOf(g, site)?.onWrite(instance, { address, sp, site }));
  }

  /** A note or a turn comes, or a process ends. */
  unmute(): void {
    this.#budget.nextStep();
    if (this.#muted.size === 0) return;
    for (const { bytes } of this.#muted) for (const hook of HOOKS) bytes[switchOf(hook)] = 1;
    this.#muted.clear();
  }

  /** Follows the variables of a server whose constructor has returned. */
  follow({ node, value }: Server, { instance, types }: NotedModule): void {
    if (value) this.#watchers.get(node)?.follow(node, variablesAt(instance, types, value));
  }

  endStep({ node, isUp }: Server, step: RecordedStep): void {
    const watcher = this.#watchers.get(node);
    if (watcher) this.#parts.set(step, this.#recorder.add(step.event, codeNote(watcher.endStep(node, true))));
    if (!isUp) watcher?.forget(node);
  }

  /** Gives the steps their statements and changes, if these are complete. */
  finish(): RecordedCode | undefined {
    const code = this.#recorder.reachedCode;
    if (code === undefined || code.fullAt !== undefined) return undefined;
    for (const [step, part] of this.#parts) Object.assign(step, part);
    return code;
  }
}
