import { batch, computed, effect, signal } from '@preact/signals';
import { DETAIL, type Detail, ExplainedEvents } from '../../../../failures/explain/explained-events.ts';
import { CodeOfRun, type Statement } from '../../../../failures/own-code/code-of-run.ts';
import { type Decision, decisionFor, decisionIn } from '../../../../failures/own-code/decision.ts';
import type { Writer } from '../../../../failures/own-code/variable.ts';
import { type Operation, operationsOf } from '../../../../failures/record/operations.ts';
import { RecordedRun } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import { stepSearch } from '../../../questions/search-steps.ts';
import type { RunPageData } from '../../run-page-data.ts';
import { LogState } from './log-state.ts';
import type { Trail } from './trail.ts';

/** The rows that fit on a first screen, together with what failed. */
const ROWS_MAX = 8;

/** With at most this many lanes, there is room for all. */
const LANES_MAX = 8;

/** Everything that the page shows at the moment. The views follow from it. */
export class PageState {
  readonly data: RunPageData;
  readonly run: RecordedRun;
  readonly explanation: ExplainedEvents;
  readonly log: LogState;
  /** The moment at which the page opens. */
  readonly firstMoment: number;
  /** The time at which the overview begins. */
  readonly beginMs: number;
  /** Absent: the run has no statements and variables. */
  readonly code: CodeOfRun | undefined;
  readonly #search: ReturnType<typeof stepSearch>;
  /** Adds a print to a line. Only `labs ui` can replay a run. */
  readonly onPrint = signal<((print: { place: string; expressions: string }) => void) | undefined>(undefined);
  /** The quoted code with its local variables, once `labs ui` has read those. */
  readonly locals = signal<RunPageData['quoted'] | undefined>(undefined);
  /** Decimals of the seconds in a time. An explanation of a few milliseconds needs one more. */
  readonly digits: number;
  /** The operations of each client and worker, in the order of their calls. */
  readonly operations: ReadonlyMap<number, readonly Operation[]>;

  readonly detail = signal<Detail>(DETAIL.explanation);
  /** Ids of the folds that are open. */
  readonly opened = signal<ReadonlySet<string>>(new Set());
  /** Only messages of this method are shown; empty: everything. */
  readonly method = signal('');
  /** Only the events that changed a variable, or that ran a line, are shown. */
  readonly trail = signal<Trail | undefined>(undefined);
  /** The variable whose last writer somebody has asked for, while that event is selected. */
  readonly asked = signal<{ path: readonly string[]; statement: Statement | undefined } | undefined>(undefined);
  /** The selected moment: an event's number, or a moment of faults between two events. */
  readonly selected = signal(0);
  readonly isPlaying = signal(false);
  /** Is the panel open? This matters only on a phone, where the panel covers a part of the page. */
  readonly isPanelOpen = signal(false);
  /** Has nobody selected anything yet? */
  readonly isIdle = signal(true);
  readonly query = signal('');
  /** Nodes whose lanes are folded. */
  readonly folded = signal<ReadonlySet<number>>(new Set());
  /** A row to scroll to, because somebody asked for it. */
  readonly wanted = signal<{ moment: number; isSmooth: boolean } | undefined>(undefined);

  readonly rows = computed(() => {
    const trail = this.trail.value;
    if (trail !== undefined) {
      return this.explanation.rows(DETAIL.changes, this.opened.value, new Set([...trail.events, this.selected.value]));
    }
    return this.explanation.rows(this.detail.value, this.opened.value, this.method.value || undefined);
  });
  /** Does nothing hold the searched text? */
  readonly isSearchInVain = computed(() => {
    const text = this.query.value.toLowerCase();
    if (text === '') return false;
    if (this.log.isOpen.value) return !this.log.entries.value.some((entry) => entry.text.toLowerCase().includes(text));
    return !this.run.record.steps.some(this.#search(this.query.value));
  });
  readonly row = computed(() => this.explanation.rowAt(this.selected.value));

  constructor(data: RunPageData) {
    this.data = data;
    this.run = new RecordedRun(data.record);
    this.code = data.code && new CodeOfRun(data.code, data.record);
    this.#search = stepSearch(this.run, this.code);
    this.explanation = new ExplainedEvents(this.run, data.diagnosis, ROWS_MAX);
    // Where no step is known to show the failure, the last moments are the story.
    const isShown = data.diagnosis?.keyEvents.some(({ role, isUnlinked }) => role !== 'before' && !isUnlinked);
    const moments = isShown ? [] : data.lastMoments;
    const ending = moments.map((each) => this.explanation.momentNear(each));
    const leading = leadingEvent(data);
    for (const moment of [...ending, ...drawnMoments(data, this.explanation), leading ?? []].flat())
      this.explanation.tell(moment);
    this.log = new LogState(this.explanation, this.query);
    const times = this.explanation.rows().flatMap(({ kind, atMs }) => (kind === 'step' ? [atMs] : []));
    this.digits = new Set(times.map(Math.round)).size * 1.5 < new Set(times).size ? 4 : 3;
    this.operations = operationsOf(this.run);
    this.folded.value = quietNodes(this.explanation);
    const beginMs = data.beginMs ?? data.record.steps.find(({ node }) => !this.folded.value.has(node))?.atMs ?? 0;
    this.beginMs = Math.min(beginMs, this.endMs - 1);
    this.firstMoment = leading ?? ending.at(-1) ?? this.explanation.decisiveEvent;
    this.selected.value = this.firstMoment;
    const linked = momentInAddress();
    if (linked !== undefined) this.jumpTo(linked);
    effect(() => history.replaceState(null, '', `#e${this.selected.value}`));
    addEventListener('hashchange', () => {
      const moment = momentInAddress();
      if (moment !== undefined && moment !== this.selected.value) this.select(moment);
    });
  }

  /** The lines that the failure's report quotes from a step, if there are any; or else the statement that decided the step. */
  decisionIn(step: RecordedStep): (Decision & { isGuess?: boolean }) | undefined {
    if (this.code === undefined) return undefined;
    const all = this.code.ranIn(step);
    for (const { file, lines, event, isGuess } of this.data.quoted.subjects) {
      const ranAt = (line: number) =>
        all.findLast(({ statement }) => statement.file === file && statement.line === line) ?? [];
      const quoted = event === step.event ? lines.flatMap(ranAt) : [];
      const [decided] = quoted;
      if (decided) return { decided, shown: all.filter((ran) => quoted.includes(ran)), wrote: undefined, isGuess };
    }
    // A step may change much else before it changes the thing that has failed.
    const { site } = this.data.history?.rows.find((row) => row.event === step.event && row.site !== undefined) ?? {};
    const writer = site === undefined ? undefined : this.code.statementAt(site);
    return (writer && decisionFor(all, writer)) ?? decisionIn(this.code, step);
  }

  /** The first event that is not before a time, or else the last one. */
  eventAt(atMs: number): number {
    const { steps } = this.run.record;
    return (steps.find((step) => step.atMs >= atMs) ?? steps.at(-1))?.event ?? 0;
  }

  /** True while the page tells the story. Any other view is longer, and gets most of the head's room. */
  get isAtStory(): boolean {
    return (
      this.detail.value === DETAIL.explanation &&
      !this.log.isOpen.value &&
      this.trail.value === undefined &&
      this.method.value === ''
    );
  }

  showLog(): void {
    this.log.isOpen.value = true;
    this.trail.value = undefined;
    this.method.value = '';
  }

  showDetail(detail: Detail): void {
    this.log.isOpen.value = false;
    this.detail.value = detail;
    this.trail.value = undefined;
    this.opened.value = new Set();
    this.jumpTo(this.selected.value);
  }

  /** Shows only the events of a trail; undefined: all again. */
  follow(trail: Trail | undefined): void {
    const asked = this.asked.value;
    batch(() => {
      this.log.isOpen.value = false;
      this.trail.value = trail;
      this.method.value = '';
      this.opened.value = new Set();
      this.jumpTo(this.selected.value);
      this.asked.value = asked;
    });
  }

  /** Goes to the event and the statement that last changed a variable. */
  showWriter(path: readonly string[], { event, site }: Writer): void {
    batch(() => {
      this.select(event);
      this.asked.value = { path, statement: this.code?.statementAt(site) };
    });
  }

  jumpTo(moment: number): void {
    this.select(moment, { isSmooth: false, opensPanel: false });
  }

  get endMs(): number {
    return Math.max(1, this.data.record.endMs);
  }

  /** The step of the selected moment, or the last one before its faults. */
  get step(): RecordedStep | undefined {
    const row = this.row.value;
    return row?.kind === 'step' ? row.step : this.run.record.steps[this.run.positionAt(this.selected.value)];
  }

  /** The operation that a client was waiting for at a moment, or the task that a worker was busy with. */
  operationAt(node: number, moment: number): Operation | undefined {
    return this.operations.get(node)?.findLast(({ call, end = moment }) => call <= moment && end >= moment);
  }

  /** Does a key event show the operation: its call, its return, or its request at a server? */
  isKeyEvent({ node, call, end = Number.POSITIVE_INFINITY }: Operation): boolean {
    return this.explanation.keyEvents.some(({ event }) => {
      const step = this.run.step(event);
      const isItsOwn = step?.node === node || (step !== undefined && this.run.messageOf(step)?.from === node);
      return isItsOwn && event >= call && event <= end;
    });
  }

  select(moment: number, { isSmooth = true, opensPanel = true } = {}): void {
    const row = this.explanation.rowAt(moment);
    if (row === undefined) return;
    if (this.method.value !== '' && !this.rows.value.some((shown) => shown.moment === moment)) this.method.value = '';
    this.asked.value = undefined;
    if (this.method.value === '' && this.trail.value === undefined)
      this.opened.value = this.explanation.reveal(moment, this.detail.value, this.opened.value);
    this.selected.value = moment;
    this.isIdle.value = false;
    if (opensPanel) this.isPanelOpen.value = true;
    this.wanted.value = { moment, isSmooth };
  }

  /** Selects the next row or the one before. */
  move(by: 1 | -1): void {
    const rows: readonly { kind: string; moment: number }[] = this.log.isOpen.value
      ? this.log.entries.value
      : this.rows.value;
    const beyond = rows.filter(({ kind, moment }) => kind !== 'fold' && Math.sign(moment - this.selected.value) === by);
    const next = beyond.at(by === 1 ? 0 : -1);
    if (next === undefined) this.isPlaying.value = false;
    else this.select(next.moment, { opensPanel: false });
  }

  moveToLeader(by: 1 | -1): void {
    this.#moveToStep(by, ({ role }) => role?.isLeader === true);
  }

  moveToFault(by: 1 | -1): void {
    const { faults } = this.explanation;
    const now = this.selected.value;
    const next = by === 1 ? faults.find(({ moment }) => moment > now) : faults.findLast(({ moment }) => moment < now);
    if (next !== undefined) this.select(next.moment, { opensPanel: false });
  }

  /** Selects the next step, or the one before, that holds the searched text. After the last step the search begins again. */
  search(by: 1 | -1): void {
    const text = this.query.value.toLowerCase();
    if (this.log.isOpen.value) this.move(by);
    else if (text !== '') this.#moveToStep(by, this.#search(this.query.value), true);
  }

  #moveToStep(by: 1 | -1, test: (step: RecordedStep) => boolean, isRound = false): void {
    const { steps } = this.run.record;
    const start = this.run.positionAt(this.selected.value);
    for (let count = 1; count <= steps.length; count++) {
      const place = start + by * count;
      const step = steps[isRound ? (place + steps.length * 2) % steps.length : place];
      if (step === undefined) return;
      if (!test(step)) continue;
      this.select(step.event, { opensPanel: false });
      return;
    }
  }
}

/** The step that a report puts first: the mistake if it has marked one, or else the step that has run its first line of code. */
function leadingEvent({ answer, diagnosis, quoted }: RunPageData): number | undefined {
  const mistake = diagnosis?.keyEvents.find(({ role }) => role === 'mistake');
  return answer?.decidingEvent ?? mistake?.event ?? quoted.subjects[0]?.event;
}

/** The steps of a lecture's picture, and the faults between them. */
function drawnMoments({ answer }: RunPageData, { faults }: ExplainedEvents): number[] {
  const { events = [] } = answer ?? {};
  const [first, last] = [Math.min(...events), Math.max(...events)];
  return [...events, ...faults.flatMap(({ moment }) => (moment > first && moment < last ? moment : []))];
}

function momentInAddress(): number | undefined {
  const [, moment] = /^#e([\d.]+)$/.exec(location.hash) ?? [];
  return moment === undefined ? undefined : Number(moment);
}

/**
 * Nodes without a part in the explanation of a failure, whose lanes begin folded where there are many: clients, and groups of servers
 * in which nothing is told. Servers that had ended for good before the explanation are always folded. If the rest is still too much, only those with a part remain.
 */
function quietNodes(explanation: ExplainedEvents): ReadonlySet<number> {
  const { run } = explanation;
  const { nodes } = run.record;
  const [first] = explanation.keyEvents;
  const isOver = (node: number) =>
    first !== undefined &&
    run.changesOf(node).every(({ at }) => at < first.event) &&
    !run.statusAt(node, first.event).isUp;
  const isGroupOver = (node: number) =>
    nodes.every(({ name }, other) => groupOf(name) !== groupOf(run.name(node)) || isOver(other));
  const over = new Set([...nodes.keys()].filter(isGroupOver));
  if (nodes.length - over.size <= LANES_MAX) return over;
  const active = new Set<number>();
  for (const row of explanation.rows()) {
    if (row.kind !== 'step') continue;
    active.add(row.step.node);
    const message = run.messageOf(row.step);
    if (message !== undefined) active.add(message.from).add(message.to);
  }
  if (active.size === 0) return over;
  const groups = new Set([...active].map((node) => groupOf(run.name(node))));
  const quiet = (isQuiet: (node: number) => boolean) =>
    new Set([...nodes.keys()].filter((node) => over.has(node) || isQuiet(node)));
  const alone = quiet((node) => !active.has(node) && (run.isClient(node) || !groups.has(groupOf(run.name(node)))));
  return nodes.length - alone.size <= LANES_MAX + 1 ? alone : quiet((node) => !active.has(node));
}

/** `server-101-2` → `server-101-`: servers of one group differ in their last number. */
function groupOf(name: string): string {
  return name.replace(/\d+$/, '');
}
