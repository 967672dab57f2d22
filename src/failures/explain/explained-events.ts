import { known } from '../../base/assert.ts';
import { lastPosition } from '../../base/last-position.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedFault, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { describeStep } from '../record/describe-step.ts';
import { groupName } from '../record/requests.ts';
import type { Row } from '../record/row.ts';
import { causesOf } from './causes.ts';
import { neededFaults } from './needed-faults.ts';
import { summarise } from './summarise.ts';

/**
 * Amounts of detail, each with more than the one before: what led to the failure; leaders and faults; every step that changed
 * something; every step. A fold of one amount opens to the next.
 */
export const DETAIL = { explanation: 0, landmarks: 1, changes: 2, everything: 3 } as const;
export type Detail = (typeof DETAIL)[keyof typeof DETAIL];

/** The steps to show besides the evidence: the requests of a method, or these events. */
export type Filter = string | ReadonlySet<number>;

/** A view of the whole run has these, in the order of time. */
export type TimelineRow = StepRow | FaultRow | FoldRow;

export interface StepRow {
  kind: 'step';
  /** The step's event. */
  moment: number;
  atMs: number;
  step: RecordedStep;
  /** Position of the evidence that the step is; absent: the step is none. */
  keyEvent?: number;
}

/** The faults that were injected at the same time. */
export interface FaultRow {
  kind: 'fault';
  /** Between the event before them and the next. */
  moment: number;
  atMs: number;
  faults: readonly RecordedFault[];
}

/** Events that are left out, with a summary of what they hold. */
export interface FoldRow {
  kind: 'fold';
  /** Names the fold as long as the explanation is the same. */
  id: string;
  /** The first and the last moment inside. */
  moment: number;
  lastMoment: number;
  atMs: number;
  untilMs: number;
  text: string;
  /** Did so little happen that the summary is not worth reading? */
  isRoutine: boolean;
}

type Item = RecordedStep | FaultRow;

/** Leaders and faults between two told steps belong to the explanation if there are at most this many. */
const LANDMARKS_MAX = 3;
/** This many of them are told before the first of these steps, and after the last. */
const LANDMARKS_AROUND = 3;
const ENDING_ROWS = 12;

/** At most this many steps of a trail are told beside its key events: their statements and variables need room, too. */
const TOUCHES_MAX = { besideMistake: 3, otherwise: 5 };

/** What is told of the thing that failed outside Raft. */
export interface Followed {
  /** False in a lab whose nodes serve nobody. No leaders or clients' messages are then told between the key events. */
  hasClients: boolean;
  touches: readonly Row[];
  /** The steps from which the wrong result has come, if no key event is marked. The most important is first. */
  origins: readonly number[];
}

/** The findings about a run that failed. */
export interface Diagnosis {
  isHang: boolean;
  /** The steps that prove the failure, in the order of time. */
  keyEvents: readonly KeyEvent[];
  followed: Followed | undefined;
}

/** Chooses what to tell of a run, and sums up the rest. It is given the diagnosis, so that a page's script needs no search. */
export class ExplainedEvents implements Diagnosis {
  readonly run: RecordedRun;
  readonly isHang: boolean;
  readonly keyEvents: readonly KeyEvent[];
  readonly followed: Followed | undefined;
  /** The faults that are told whatever else is left out. */
  readonly neededFaults: readonly FaultRow[];
  readonly #items: readonly Item[];
  /** Event → position of its key event. */
  readonly #positions: ReadonlyMap<number, number>;
  /** Positions of items that the explanation tells. */
  readonly #told: Set<number>;

  /**
   * @param diagnosis null for a run that passed. Its explanation is made of elections, faults and what clients were told.
   * @param rowsMax the most rows, besides folds, that tell the explanation before anybody asks for more.
   */
  constructor(run: RecordedRun, diagnosis: Diagnosis | null, rowsMax: number = Number.POSITIVE_INFINITY) {
    this.run = run;
    this.isHang = diagnosis?.isHang ?? false;
    this.keyEvents = diagnosis?.keyEvents ?? [];
    this.followed = diagnosis?.followed;
    this.#items = inOrder(run);
    this.neededFaults = neededFaults(run, this.keyEvents, this.faults);
    this.#positions = new Map(this.keyEvents.map(({ event }, position) => [event, position]));
    this.#told =
      diagnosis === null ? this.#outline(rowsMax) : this.#nearest(this.#alongTrail() ?? this.#choose(), rowsMax);
    for (const { moment } of this.neededFaults) this.tell(moment);
  }

  /** The steps whose statements have decided the failure, the most important first. */
  get decisiveEvents(): number[] {
    const marked = [
      ...this.keyEvents.filter(({ role }) => role === 'mistake'),
      ...this.keyEvents.filter(({ isCause }) => isCause).reverse(),
    ];
    return [...new Set([...marked.map(({ event }) => event), ...(this.followed?.origins ?? [])])];
  }

  /** The event at which to begin: the mistake, or else what came of it. A run that passed begins with its explanation. */
  get decisiveEvent(): number {
    const decisive = this.decisiveEvents[0] ?? this.keyEvents.at(-1)?.event;
    const first = [...this.#told]
      .map((place) => this.#items[place]!)
      .find((item): item is RecordedStep => !isFault(item));
    return decisive ?? first?.event ?? this.run.record.steps.at(-1)?.event ?? 0;
  }

  /** @param opened ids of the folds that are open. */
  rows(detail: Detail = DETAIL.explanation, opened: ReadonlySet<string> = new Set(), filter?: Filter): TimelineRow[] {
    return this.#rows([0, this.#items.length], detail, opened, filter);
  }

  /** The step or the faults of a moment; undefined: nothing happened then. */
  rowAt(moment: number): StepRow | FaultRow | undefined {
    const item = this.#items[this.#placeOf(moment) ?? -1];
    return item === undefined ? undefined : this.#rowOf(item);
  }

  /** The moment of an event, or else of the last faults or the last step up to a time. */
  momentNear({ event, atMs }: { event?: number; atMs: number }): number {
    const isAt = (item: Item) => isFault(item) && item.atMs === atMs;
    const item = this.#items.findLast(isAt) ?? this.#items.findLast((each) => each.atMs <= atMs);
    return event ?? (item ? momentOf(item) : 0);
  }

  /** Makes a moment a part of the explanation. */
  tell(moment: number): void {
    const place = this.#placeOf(moment);
    if (place !== undefined) this.#told.add(place);
  }

  /** All faults of the run, those of one time together. */
  get faults(): readonly FaultRow[] {
    return this.#items.filter(isFault);
  }

  /** The folds to open besides those that are, so that a moment has a row of its own. */
  reveal(moment: number, detail: Detail, opened: ReadonlySet<string>): ReadonlySet<string> {
    const place = this.#placeOf(moment);
    const next = new Set(opened);
    while (place !== undefined) {
      const fold = this.rows(detail, next).find((row) => row.kind === 'fold' && isInside(row.id, place));
      if (fold?.kind !== 'fold') break;
      next.add(fold.id);
    }
    return next;
  }

  #rows(
    [from, to]: readonly [number, number],
    detail: Detail,
    opened: ReadonlySet<string>,
    filter?: Filter,
  ): TimelineRow[] {
    const rows: TimelineRow[] = [];
    let start = from;
    for (let place = from; place <= to; place++) {
      if (place < to && !this.#isShown(place, detail, filter)) continue;
      if (place > start) rows.push(...this.#fold([start, place], detail, opened));
      if (place < to) rows.push(this.#rowOf(this.#items[place]!));
      start = place + 1;
    }
    return rows;
  }

  /** Position of a moment among the items, found by halving: a table of all of them would take longer than the rest. */
  #placeOf(moment: number): number | undefined {
    const from = lastPosition(this.#items, (item) => momentOf(item) < moment) + 1;
    const found = this.#items[from];
    return found !== undefined && momentOf(found) === moment ? from : undefined;
  }

  #rowOf(item: Item): StepRow | FaultRow {
    if (isFault(item)) return item;
    const keyEvent = this.#positions.get(item.event);
    const row: StepRow = { kind: 'step', moment: item.event, atMs: item.atMs, step: item };
    return keyEvent === undefined ? row : { ...row, keyEvent };
  }

  #fold(span: readonly [number, number], detail: Detail, opened: ReadonlySet<string>): TimelineRow[] {
    const id = span.join('-');
    if (opened.has(id)) {
      for (let next = detail + 1; next <= DETAIL.everything; next++) {
        const inside = this.#rows(span, next as Detail, opened);
        if (inside.length > 1 || next === DETAIL.everything) return inside;
      }
    }
    const items = this.#items.slice(...span);
    const [first, last] = [items[0]!, known(items.at(-1), 'step in the fold')];
    const steps = items.flatMap((item) => (isFault(item) ? [] : item));
    const faults = items.flatMap((item) => (isFault(item) ? item.faults : []));
    const extent = { moment: momentOf(first), lastMoment: momentOf(last), atMs: first.atMs, untilMs: last.atMs };
    return [{ kind: 'fold', id, ...extent, ...summarise(this.run, steps, faults) }];
  }

  #isShown(place: number, detail: Detail, filter: Filter | undefined): boolean {
    const item = this.#items[place]!;
    if (!isFault(item) && this.#positions.has(item.event)) return true;
    if (typeof filter === 'object') return !isFault(item) && filter.has(item.event);
    if (filter !== undefined) {
      return !isFault(item) && item.told === 'rpc' && this.run.messageOf(item)?.method === filter;
    }
    switch (detail) {
      case DETAIL.explanation:
        return this.#told.has(place);
      case DETAIL.landmarks:
        return isLandmark(item);
      case DETAIL.changes:
        return isFault(item) || !describeStep(this.run, item).isRoutine;
      case DETAIL.everything:
        return true;
    }
  }

  /** The beginning of a run that passed: the first election step by step, then leaders, faults and finished work. */
  #outline(rowsMax: number): Set<number> {
    const elected = this.run.record.steps.find(({ role }) => role?.isLeader);
    const election = new Set(elected === undefined ? [] : causesOf(this.run, elected.event));
    const isWork = ({ node, event, returns, observes, applies }: RecordedStep) => {
      if (this.run.isClient(node)) return returns !== undefined;
      return applies === undefined ? observes !== undefined : this.run.statusAt(node, event).role?.isLeader;
    };
    const places = this.#items.flatMap((item, place) =>
      isFault(item) || isLandmark(item) || election.has(item.event) || isWork(item) ? [place] : [],
    );
    return new Set(places.slice(0, rowsMax));
  }

  /** The last changes and faults, for a failure that no step is known to show. */
  #ending(): Set<number> {
    const isTold = (item: Item) =>
      isFault(item) ||
      this.run.record.nodes.length === 1 ||
      (item.told !== 'output' && !describeStep(this.run, item).isRoutine);
    return new Set(this.#items.flatMap((item, place) => (isTold(item) ? place : [])).slice(-ENDING_ROWS));
  }

  /** The key events, and the steps of their trail that matter most; undefined if there is no trail to follow. */
  #alongTrail(): Set<number> | undefined {
    if (this.followed === undefined || (this.followed.hasClients && this.followed.touches.length === 0))
      return undefined;
    const events = new Set([...this.keyEvents.map(({ event }) => event), ...this.followed.origins]);
    const most = TOUCHES_MAX[this.keyEvents.some(({ role }) => role === 'mistake') ? 'besideMistake' : 'otherwise'];
    const more = this.followed.touches.filter(({ event }) => !events.has(event)).slice(0, most);
    return new Set([...events, ...more.map(({ event }) => event)].flatMap((event) => this.#placeOf(event) ?? []));
  }

  /** The key events, what led to each of them, and the leaders and faults near these. */
  #choose(): Set<number> {
    if (this.keyEvents.length === 0 && this.run.record.original) return this.#ending();
    const events = this.keyEvents.flatMap(({ event }) => [event, ...causesOf(this.run, event)]);
    const origins = this.followed?.origins ?? [];
    const steps = new Set([...events, ...origins].flatMap((event) => this.#placeOf(event) ?? []));
    const told = new Set(steps);
    const inOrder = [...steps].sort((a, b) => a - b);
    for (const [position, from] of inOrder.entries()) {
      const to = inOrder[position + 1];
      if (to === undefined) break;
      const between: number[] = [];
      for (let place = from + 1; place < to && between.length <= LANDMARKS_MAX; place++) {
        if (isLandmark(this.#items[place]!)) between.push(place);
      }
      if (between.length <= LANDMARKS_MAX) for (const place of between) told.add(place);
    }
    const groups = new Set(inOrder.map((place) => this.#groupOf(this.#items[place]!)));
    const landmarks = [...this.#items.keys()].filter((place) => {
      const item = this.#items[place]!;
      return isLandmark(item) && (isFault(item) || groups.has(this.#groupOf(item)));
    });
    const [first = 0, last = 0] = [inOrder[0], inOrder.at(-1)];
    for (const place of landmarks.filter((landmark) => landmark < first).slice(-LANDMARKS_AROUND)) told.add(place);
    if (this.keyEvents.at(-1)?.isBlocked) return told;
    for (const place of landmarks.filter((landmark) => landmark > last).slice(0, LANDMARKS_AROUND)) told.add(place);
    return told;
  }

  /** The key events, leaders and faults between them, and then what is nearest to a key event. */
  #nearest(told: Set<number>, rowsMax: number): Set<number> {
    if (told.size <= rowsMax) return told;
    const keyEvents = this.keyEvents.flatMap(({ event }) => this.#placeOf(event) ?? []);
    const [first = 0, last = 0] = [keyEvents[0], keyEvents.at(-1)];
    const distance = (place: number) => {
      const isBetween = place > first && place < last && isLandmark(this.#items[place]!);
      return isBetween ? 1 : Math.min(...keyEvents.map((keyEvent) => Math.abs(keyEvent - place)));
    };
    return new Set([...told].sort((a, b) => distance(a) - distance(b)).slice(0, rowsMax));
  }

  /** Faults belong to no group. */
  #groupOf(item: Item): string {
    return isFault(item) ? '' : groupName(this.run, item.node);
  }
}

function isFault(item: Item): item is FaultRow {
  return 'faults' in item;
}

function momentOf(item: Item): number {
  return isFault(item) ? item.moment : item.event;
}

function isLandmark(item: Item): boolean {
  return isFault(item) || item.role?.isLeader === true;
}

function isInside(id: string, place: number): boolean {
  const [from = 0, to = 0] = id.split('-').map(Number);
  return place >= from && place < to;
}

/** Moments between the same two events are so far apart. */
const BETWEEN = 1 / 64;

/** Steps and faults in one order. Faults of the same time are one item. */
function inOrder({ record: { steps, faults } }: RecordedRun): Item[] {
  const items: Item[] = [];
  let next = 0;
  const addFaults = (before: number) => {
    while (next < faults.length && faults[next]!.event < before) {
      const { event, atMs } = faults[next]!;
      const end = faults.findIndex((fault, place) => place > next && (fault.event !== event || fault.atMs !== atMs));
      const together = faults.slice(next, end < 0 ? undefined : end);
      const before = items.at(-1);
      const isNext = before !== undefined && momentOf(before) > event;
      const moment = isNext ? momentOf(before) + BETWEEN : event + 0.5;
      items.push({ kind: 'fault', moment, atMs, faults: together });
      next += together.length;
    }
  };
  for (const step of steps) {
    addFaults(step.event);
    items.push(step);
  }
  addFaults(Number.POSITIVE_INFINITY);
  return items;
}
