import { known } from '../../../base/assert.ts';
import { lastPosition } from '../../../base/last-position.ts';
import { goMethod } from '../go-names.ts';
import { type Json, readJson } from './read-json.ts';
import type { RecordedMessage, RecordedStep, Role, RunRecord, TextId } from './run-record.ts';
import { SavedTexts } from './saved-text.ts';

export type { Json };

/** A server at some moment, as far as it can be seen from outside. */
export interface Status {
  isUp: boolean;
  /** Undefined in a run without Raft, and in one whose terms and leaders could not be learnt. */
  role: Role | undefined;
  /** Can it talk with no majority of its group? */
  isCutOff: boolean;
}

interface Change extends Status {
  /** The moment from which on it holds. */
  at: number;
  atMs: number;
}

/**
 * Answers questions about a recorded run. A moment is an event's number; half a number more is a moment between two events,
 * at which faults happen. What costs time is found out when it is first asked for.
 */
export class RecordedRun {
  readonly record: RunRecord;
  readonly hasRoles: boolean;
  readonly #unstarted: Status;
  readonly #values = new Map<TextId, Json>();
  #changes: readonly (readonly Change[])[] | undefined;
  #saved: readonly SavedTexts[] | undefined;
  #applied: readonly { event: number; index: number }[][] | undefined;

  constructor(record: RunRecord) {
    this.record = record;
    this.hasRoles = record.steps.some(({ role }) => role !== undefined);
    this.#unstarted = { isUp: false, isCutOff: false, role: this.hasRoles ? { term: 0, isLeader: false } : undefined };
  }

  /** A method that the test calls, as the student's language spells it. */
  method(name: string): string {
    return this.record.hasGoNames ? goMethod(name) : name;
  }

  /** Position of the last step that is not after a moment; −1 where there is none. */
  positionAt(moment: number): number {
    return lastPosition(this.record.steps, ({ event }) => event <= moment);
  }

  step(event: number | undefined): RecordedStep | undefined {
    const step = event === undefined ? undefined : this.record.steps[this.positionAt(event)];
    return step?.event === event ? step : undefined;
  }

  /** The message that an event is about. */
  messageOf({ message }: RecordedStep): RecordedMessage | undefined {
    return message === undefined ? undefined : this.record.messages[message];
  }

  name(node: number): string {
    return this.record.nodes[node]?.name ?? `node ${node}`;
  }

  isClient(node: number): boolean {
    return this.record.nodes[node]?.kind === 'client';
  }

  value(text: TextId | undefined): Json {
    if (text === undefined) return null;
    let value = this.#values.get(text);
    if (value === undefined) {
      value = readJson(this.record.texts[text] ?? 'null');
      this.#values.set(text, value);
    }
    return value;
  }

  /** A message for people. The record begins the name of each field with a small letter, which in Go would be a mistake. */
  spelled(text: TextId | undefined): Json {
    const json = this.record.hasGoNames ? this.record.texts[text ?? -1] : undefined;
    return json
      ? readJson(json.replace(/(?<=[{,]")[a-z](?=\w*":)/g, (first) => first.toUpperCase()))
      : this.value(text);
  }

  /** The state that the node had saved after the event; empty: none. */
  savedAt(node: number, event: number): string {
    this.#saved ??= this.#savedStates();
    const texts = this.#saved[node];
    return texts?.after(lastPosition(texts.saves, (save) => save.event <= event) + 1) ?? '';
  }

  /** The last index that the node had handed to its service since it started; 0: none. */
  appliedAt(node: number, event: number): number {
    this.#applied ??= this.#appliedIndices();
    const applied = this.#applied[node] ?? [];
    return applied[lastPosition(applied, (apply) => apply.event <= event)]?.index ?? 0;
  }

  statusAt(node: number, moment: number): Status {
    const changes = this.changesOf(node);
    return changes[lastPosition(changes, ({ at }) => at <= moment)] ?? this.#unstarted;
  }

  /** For a server of `raftGroups` or `raftCalls`, which are empty unless roles are known. */
  knownRoleAt(node: number, moment: number): Role {
    return known(this.statusAt(node, moment).role, 'role of a Raft server');
  }

  /** Every change of a node's status, in the order of time. */
  changesOf(node: number): readonly Change[] {
    this.#changes ??= this.#statusChanges();
    return this.#changes[node] ?? [];
  }

  /** The event that this one follows from: the sending of what arrived, the setting of what ran out, the request for what was done. */
  causeOf(step: RecordedStep): number | undefined {
    const message = this.messageOf(step);
    if (step.told === 'rpc') return message?.sent;
    if (step.told === 'reply') return message?.returned === step.event ? message.replied : message?.sent;
    return step.told === 'answer' ? this.#requestBefore(step) : step.setBy;
  }

  /** The last step in which a node asked its machine for something. */
  #requestBefore({ node, event }: RecordedStep): number | undefined {
    const { steps } = this.record;
    for (let place = this.positionAt(event) - 1; place >= 0; place--) {
      const { node: by, requests, event: at } = steps[place]!;
      if (by === node && requests !== undefined) return at;
    }
    return undefined;
  }

  /** The event that came of this one: where its reply, or else its first message, arrived. */
  effectOf({ replies = [], sends = [] }: RecordedStep): number | undefined {
    const { messages } = this.record;
    const returned = replies.map((place) => messages[place]?.returned);
    const arrived = sends.map((place) => messages[place]?.arrived);
    return [...returned, ...arrived].find((event) => event !== undefined);
  }

  #savedStates(): SavedTexts[] {
    const saves: SavedTexts['saves'][number][][] = this.record.nodes.map(() => []);
    for (const { event, node, persists = [] } of this.record.steps) {
      for (const save of persists) saves[node]?.push({ ...save, event });
    }
    return saves.map((own) => new SavedTexts(own));
  }

  #appliedIndices(): { event: number; index: number }[][] {
    const indices: { event: number; index: number }[][] = this.record.nodes.map(() => []);
    for (const { event, node, told, applies, installs } of this.record.steps) {
      const index = applies?.at(-1)?.index ?? installs?.at(-1)?.index ?? (told === 'boot' ? 0 : undefined);
      if (index !== undefined) indices[node]?.push({ event, index });
    }
    return indices;
  }

  #statusChanges(): Change[][] {
    const { nodes, steps, stops, faults } = this.record;
    const updates: (Pick<Change, 'at' | 'atMs'> & Partial<Status> & { node: number })[] = [];
    for (const { event: at, atMs, node, told, role } of steps) {
      if (told === 'boot' || role !== undefined)
        updates.push({ node, at, atMs, ...(told === 'boot' && { isUp: true }), ...(role && { role }) });
    }
    for (const { event, atMs, node } of stops) updates.push({ node, at: event + 0.5, atMs, isUp: false });
    for (const { event, atMs, cutOff } of faults) {
      for (const node of nodes.keys()) updates.push({ node, at: event + 0.5, atMs, isCutOff: cutOff.includes(node) });
    }
    const changes: Change[][] = nodes.map(() => []);
    for (const { node, ...update } of updates.sort((a, b) => a.at - b.at)) {
      const list = known(changes[node], () => `node ${node}`);
      const last = list.at(-1) ?? this.#unstarted;
      if (update.isCutOff === last.isCutOff) continue;
      const role = last.role && update.isUp !== undefined ? { ...last.role, isLeader: false } : last.role;
      list.push({ ...last, role, ...update });
    }
    return changes;
  }
}

/** Tells whether a server may be accused of what it does as a leader, or of being one. */
export function isSeenLeader(role: Role | undefined): role is Role & { isLeader: true } {
  return role?.isLeader === true && !role.isInferred;
}

export function isFirstBoot({ told, isRestart }: RecordedStep): boolean {
  return told === 'boot' && !isRestart;
}

/** A question about a run whose answer is kept as long as the run is. */
export function oncePerRun<Answer extends object>(ask: (run: RecordedRun) => Answer): (run: RecordedRun) => Answer {
  const answers = new WeakMap<RecordedRun, Answer>();
  return (run) => {
    const answer = answers.get(run) ?? ask(run);
    answers.set(run, answer);
    return answer;
  };
}
