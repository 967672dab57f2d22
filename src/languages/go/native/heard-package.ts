import { functionOf, isSubtest } from '../../../testkit/lab-test/original.ts';
import type { CoreWait } from '../go-test/core-waits.ts';
import type { BinaryEnd, BinaryRun, TestEnd, Together } from '../go-test/messages.ts';
import { HeardRun } from './heard-run.ts';
import type { Report } from './protocol.ts';

interface HeardTest {
  name: string;
  heard: HeardRun;
  startMs: number;
  hasEnded: boolean;
}

/** Replaces the end of the binary in a test that was over before another one failed. */
const CLEAN_EXIT = { atMs: 0, event: 0, message: '', stack: '', isOfMain: true } as const;

/** Collects a run of several tests in one process. Each test hears what happens between its beginning and its end. */
export class HeardPackage extends HeardRun {
  readonly #run: BinaryRun;
  readonly #root: string;
  readonly #together: Together;
  /** The functions that have graded subtests. */
  readonly #parents: ReadonlySet<string>;
  /** All functions and the graded subtests, as far as they have begun. */
  readonly #tests = new Map<string, HeardTest>();
  readonly #failed = new Set<string>();
  readonly #withFailedSubtest = new Set<string>();
  /** On this process's clock, because a test that hangs reports no time. */
  #lastEndMs = performance.now();

  constructor(run: BinaryRun, root: string, together: Together) {
    super(run, root);
    this.#run = run;
    this.#root = root;
    this.#together = together;
    this.#parents = new Set(together.graded.filter(isSubtest).map(functionOf));
    this.#setLimit();
  }

  override hear(report: Report): void {
    super.hear(report);
    const { kind, text: name, atMs, isSealed } = report;
    if (isSealed && kind === 'test begins') this.#begin(name, atMs);
    for (const { heard, startMs } of this.#running()) heard.hear({ ...report, atMs: atMs - startMs });
    if (isSealed && kind === 'fail' && this.#tests.has(functionOf(name))) {
      if (this.#tests.has(name)) this.#failed.add(name);
      if (isSubtest(name)) this.#withFailedSubtest.add(functionOf(name));
    }
    if (isSealed && kind === 'test ends') this.#end(name);
  }

  override hearRaw(text: string, isError: boolean): void {
    super.hearRaw(text, isError);
    for (const { heard } of this.#running()) heard.hearRaw(text, isError);
  }

  override hearWait(wait: CoreWait): void {
    super.hearWait(wait);
    for (const { heard } of this.#running()) heard.hearWait(wait);
  }

  override finish(exitCode: number): BinaryEnd {
    const whole = super.finish(exitCode);
    if (this.restart === undefined && (this.#running().length > 0 || this.stopped !== undefined)) this.#spend();
    // If every test has passed, TestMain may still fail them all.
    const isUpToMain = whole.report.isDone && this.#failed.size === 0;
    const closed = (own: BinaryEnd): BinaryEnd =>
      isUpToMain
        ? {
            ...own,
            end: whole.end,
            report: { ...own.report, isDone: true, ...(whole.report.exit && { exit: whole.report.exit }) },
          }
        : { ...own, end: 0, report: { ...own.report, isDone: true, exit: CLEAN_EXIT } };
    const tests = [...this.#tests.values()].map((test): TestEnd => {
      const { name, hasEnded } = test;
      const blamed = hasEnded ? this.#failedParent(name) : undefined;
      const { heard } = blamed ?? test;
      if (!hasEnded) {
        heard.stopped = this.stopped;
        heard.limitMs = this.limitMs;
      }
      const end = heard.finish(exitCode);
      const isChecked = isUpToMain || blamed !== undefined;
      return { name, hasEnded, isChecked, end: hasEnded ? closed(end) : end, prints: heard.output.prints };
    });
    return { ...whole, tests };
  }

  #begin(name: string, atMs: number): void {
    if (isSubtest(name) && !this.#together.graded.includes(name)) return;
    // A package and its external tests may each have a function of this name.
    const heard = this.#tests.get(name)?.heard ?? new HeardRun({ ...this.#run, judged: name }, this.#root);
    this.#tests.set(name, { name, heard, startMs: atMs, hasEnded: false });
    this.#setLimit();
  }

  #end(name: string): void {
    const test = this.#tests.get(name);
    // The failure of any subtest must not cut its graded siblings short.
    if (test !== undefined || this.#parents.has(functionOf(name))) this.endsSoon = false;
    if (test === undefined) return;
    if (this.#failed.has(name)) this.#spend();
    test.hasEnded = true;
    this.#lastEndMs = performance.now();
    this.endedTests++;
    this.#setLimit();
  }

  #spend(): void {
    this.#together.budget.spend(performance.now() - this.#lastEndMs, this.#isGraded());
  }

  #setLimit(): void {
    this.limitMs = Math.min(this.#run.limitMs, this.#together.budget.limitMs(this.#isGraded()));
  }

  /** Tells whether the time goes to a graded test or to TestMain. */
  #isGraded(): boolean {
    const running = this.#running();
    return running.length === 0 || running.some(({ name }) => !this.#together.ungraded.includes(name));
  }

  /** The function of a subtest, if it has failed by a check of its own. */
  #failedParent(name: string): HeardTest | undefined {
    const parent = functionOf(name);
    const isOwnFailure = isSubtest(name) && this.#failed.has(parent) && !this.#withFailedSubtest.has(parent);
    const test = this.#tests.get(parent);
    return isOwnFailure && test?.hasEnded ? test : undefined;
  }

  #running(): HeardTest[] {
    return [...this.#tests.values()].filter(({ hasEnded }) => !hasEnded);
  }
}
