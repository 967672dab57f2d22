import { batch, signal } from '@preact/signals';
import { known } from '../../../../base/assert.ts';
import type { RunName, RunRequest, StudentActions, StudentState, Tab, TestView } from '../../student-data.ts';
import { Server } from '../live/server.ts';

/** Everything that the student has chosen on the page. */
export class StudentPage {
  readonly server = new Server<StudentState, StudentActions>();
  /** The run in view, which the page's address names. */
  readonly plannedRun = signal<RunName | undefined>(undefined);
  readonly #asked = signal<readonly Tab[]>([]);
  readonly #shown = signal<RunRequest | undefined>(undefined);
  readonly #beside = signal<RunRequest | undefined>(undefined);
  readonly isAsking = signal(false);
  /** Has the student asked for a comparison that cannot be made? */
  readonly isRefused = signal(false);
  readonly isHelping = signal(false);
  /** Is the list of tests hidden, so that the run has all the room? */
  readonly isWide = signal(false);
  /** Does the next run that is drawn get the keys? A run that a save has replaced must not take them from the list. */
  wantsFocus = false;

  constructor() {
    addEventListener('hashchange', () => this.#followAddress());
    this.#followAddress();
  }

  get state(): StudentState {
    return known(this.server.state.value, 'state of a page that is drawn');
  }

  get tests(): TestView[] {
    return this.state.parts.flatMap(({ tests }) => tests.flatMap((id) => this.test(id) ?? []));
  }

  test(id: string | undefined): TestView | undefined {
    return this.state[`test ${id}`];
  }

  /** The versions of a test that share a row, that of the handout first. */
  versionsOf(test: TestView): TestView[] {
    return [this.test(test.own) ?? [], test].flat();
  }

  /** The first failure of a row. */
  failureOf(test: TestView): (RunName & { message: string }) | undefined {
    return this.versionsOf(test).flatMap(({ id, failure }) => (failure ? { ...failure, test: id } : []))[0];
  }

  /** `4 failing`, as `labs test` counts, or `4 failing + search`. Undefined if nothing has failed. */
  get failingText(): string | undefined {
    const failing = this.tests.filter((test) => this.failureOf(test) !== undefined);
    const { length } = failing.filter(({ isSearch }) => !isSearch);
    if (length === 0) return failing.length === 0 ? undefined : 'Search failing';
    return `${length} failing${length < failing.length ? ' + search' : ''}`;
  }

  get tabs(): Tab[] {
    const plannedRun = this.plannedRun.value;
    if (plannedRun === undefined) return [];
    const earlier: Tab[] = this.test(plannedRun.test)?.hasEarlier
      ? [{ label: 'before the change', request: { ...plannedRun, code: 'earlier' } }]
      : [];
    return [{ label: earlier.length > 0 ? 'now' : 'as it is', request: plannedRun }, ...earlier, ...this.#asked.value];
  }

  get shown(): Tab {
    return known(this.#tabOf(this.#shown.value) ?? this.tabs[0], 'tab of an open run');
  }

  get beside(): Tab | undefined {
    const tab = this.#tabOf(this.#beside.value);
    return isSame(tab?.request, this.shown.request) ? undefined : tab;
  }

  /** The run with which the one in view is compared unless the student chooses another. */
  get counterpart(): Tab | undefined {
    const [first, second] = this.tabs;
    return isSame(first?.request, this.shown.request) ? second : first;
  }

  /** The reason why no comparison can begin. */
  get obstacle(): string | undefined {
    if (this.test(this.plannedRun.value?.test)?.build === undefined)
      return 'Runs can be compared once your code builds.';
    return this.counterpart ? undefined : 'There is nothing to compare with yet. Edit your code, or vary the run.';
  }

  /** Opens a run, or goes back to the list of failures. The browser's back button undoes it. */
  open(plannedRun: RunRequest | undefined): void {
    this.wantsFocus = !isSame(plannedRun, this.plannedRun.value);
    if (!this.wantsFocus) focusRun();
    else history.pushState(null, '', plannedRun === undefined ? '#' : `#${plannedRun.test}@${plannedRun.seed}`);
    this.#followAddress();
    if (plannedRun?.variation === undefined) return;
    const label = plannedRun.variation.checks === 'course' ? 'the course’s checks only' : 'with fewer faults';
    this.show({ label, request: plannedRun });
  }

  /** Opens the next test that fails, or the one before. */
  openFailure(by: 1 | -1): void {
    const tests = by === 1 ? this.tests : this.tests.toReversed();
    const place = tests.findIndex((test) => this.versionsOf(test).some(({ id }) => id === this.plannedRun.value?.test));
    const failing = [...tests.slice(place + 1), ...tests].flatMap((test) => {
      const failure = this.failureOf(test);
      return failure === undefined ? [] : { test: failure.test, seed: failure.seed };
    });
    const next = place < 0 ? this.state.status.next : failing[0];
    if (next !== undefined) this.open(next);
  }

  openSeed(by: 1 | -1): void {
    const { test, seed } = this.shown.request;
    this.open({ test, seed: Math.max(0, seed + by) });
  }

  /** Shows a tab, and adds it if it is new. A run that has been shrunk again replaces its tab. */
  show(tab: Tab): void {
    batch(() => {
      if (this.#tabOf(tab.request) === undefined) this.#asked.value = [...this.#asked.value, tab];
      else if (tab.shrunk)
        this.#asked.value = this.#asked.value.map((each) => (isSame(each.request, tab.request) ? tab : each));
      if (isSame(tab.request, this.#beside.value)) this.#beside.value = undefined;
      this.#shown.value = tab.request;
    });
  }

  /** Puts a run beside the one in view. Without an argument, it begins or ends the usual comparison. */
  compare(tab = this.beside === undefined ? this.counterpart : undefined): void {
    this.isAsking.value = false;
    this.isRefused.value = this.beside === undefined && this.obstacle !== undefined;
    if (!this.isRefused.value) this.#beside.value = tab?.request;
    focusRun();
  }

  #tabOf(request: RunRequest | undefined): Tab | undefined {
    return this.tabs.find((tab) => isSame(tab.request, request));
  }

  #followAddress(): void {
    const [, test, seed] = /^#(.+)@(\d+)$/.exec(location.hash) ?? [];
    const plannedRun = test === undefined ? undefined : { test, seed: Number(seed) };
    if (isSame(plannedRun, this.plannedRun.value)) return;
    batch(() => {
      this.plannedRun.value = plannedRun;
      this.#asked.value = [];
      this.isRefused.value = false;
    });
  }
}

/** Gives the keys to the run in view, if there is one. @param key a key that has been pressed outside, and is meant for the run. */
export function focusRun(key?: string): void {
  const run = document.querySelector<HTMLIFrameElement>('iframe.drawn')?.contentWindow;
  run?.focus();
  if (key !== undefined) run?.document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
}

export function keyOf({ test, seed, code, variation = {} }: RunRequest): string {
  const changes = Object.entries(variation).filter(([, value]) => value !== undefined);
  return JSON.stringify([test, seed, code, changes.sort()]);
}

export function isSame(a: RunRequest | undefined, b: RunRequest | undefined): boolean {
  return (a && keyOf(a)) === (b && keyOf(b));
}
