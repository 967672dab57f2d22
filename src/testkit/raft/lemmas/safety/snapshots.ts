import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { asConsequence, consequence, mistake, seen } from '../../../../failures/obligations/key-event.ts';
import { stepsOf } from '../../../../failures/obligations/obligation.ts';
import { fieldsOf, type Variable, variableAt } from '../../../../failures/own-code/variable.ts';
import { hasDisks } from '../../../../failures/record/completeness.ts';
import { type RaftCall, raftCalls } from '../../../../failures/record/raft-calls.ts';
import { stateAt } from '../../../../failures/record/saved-state.ts';
import {
  numberAt,
  raftVariables,
  snapshotsTakenIn,
  snapshotTakenIn,
  valueAt,
  withVariables,
} from '../../../../failures/trail/raft-variables.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import type { RecordedRun } from '../../../lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../lab-test/observed-run/run-record.ts';
import type { SnapshotData } from '../../actions/snapshots.ts';
import { parseMessage } from '../../messages/parse-message.ts';
import { marksIn } from '../../step-rules/marks.ts';
import { type Damage, damageBy } from './damage.ts';

/** The saved snapshot of a server. */
interface Disk {
  data: string;
  /** The index after which the saved log begins. */
  index: number;
  /** The step since which the two do not belong together. */
  wrong?: KeyEvent | undefined;
}

const NO_DISK: Disk = { data: '', index: 0 };

/**
 * Follows the data of each snapshot from the service to the disk, to other servers and back to a service. A wrong snapshot on
 * a disk counts once its server sends it, delivers it or stops.
 */
export function* wrongSnapshots(run: RecordedRun): Generator<Damage> {
  const { snapshotIndex } = raftVariables(run);
  const made = new MadeSnapshots();
  const disks = new Map<number, Disk>();
  const calls = raftCalls(run).filter(({ kind }) => kind === 'snapshot');
  const senders = new Map<number, Disk | undefined>(calls.map(({ sent }) => [sent, undefined]));
  const stops = new Set(run.record.stops.map(({ node, event }) => `${node} ${event}`));
  const lastSteps = new Set(run.record.stops.map(({ node, event }) => stepsOf(run, node, 0, event).at(-1)?.event));
  for (const [step, variables] of withVariables(run)) {
    const { node, event, persists, installs = [] } = step;
    const snapshots = snapshotsTakenIn(run, step);
    for (const snapshot of snapshots) made.add(snapshot);
    const taken = snapshots.at(-1);
    const before = disks.get(node) ?? NO_DISK;
    // A server that stops within a step may have saved an earlier state than its variables show.
    const saved = stops.has(`${node} ${event}`) ? stateAt(run, node, event).snapshotIndex : undefined;
    const index = (saved ?? (numberAt(variables, snapshotIndex) || (step.call && taken?.index))) || before.index;
    const disk = persists === undefined ? before : afterSave(run, step, { before, index, made });
    // A follower that saves what it is sent is not to blame for it.
    const received = disk.wrong?.event === event ? calls.find(({ arrived }) => arrived === event) : undefined;
    if (received?.index === index)
      disk.wrong = wrongRequest(run, received, senders.get(received.sent), made) ?? disk.wrong;
    disks.set(node, disk);
    if (senders.has(event)) senders.set(event, disk);
    const untrue = installs.find(({ index, snapshot }) => !made.mayEndAt(run.record.texts[snapshot] ?? '', index));
    const use: Action | undefined = senders.has(event)
      ? { kind: 'sends-that-snapshot' }
      : untrue && { kind: 'delivers-that-snapshot' };
    const call = untrue && calls.findLast(({ to, arrived = Number.NaN }) => to === node && arrived <= event);
    if (disk.wrong !== undefined && (use !== undefined || lastSteps.has(event))) {
      const others = use === undefined || event === disk.wrong.event ? [] : [seen(run, event, use)];
      const forgotten = forgottenSnapshot(run, disk.wrong.event);
      const sequels = [...(forgotten ? [disk.wrong] : []), ...others].map(asConsequence);
      yield damageBy(forgotten ?? disk.wrong, sequels);
    } else if (untrue !== undefined) {
      const data = run.record.texts[untrue.snapshot] ?? '';
      const delivers: Action = { kind: 'delivers-wrong-snapshot', data: made.contentOf(data), index: untrue.index };
      const delivery = {
        ...mistake(run, event, delivers, 'raft.state-machine-safety/send-snapshot'),
        field: made.has(data) ? 'SnapshotIndex' : 'Snapshot',
        effect: 'apply' as const,
      };
      const request = call?.index === untrue.index ? wrongRequest(run, call, senders.get(call.sent), made) : undefined;
      const origin = request ?? wrongTrim(run, snapshotIndex && variableAt(variables, snapshotIndex), untrue.index);
      yield origin ? damageBy(origin, [consequence(run, event, delivers)]) : damageBy(delivery);
    }
  }
}

/** The step that has set the index of the server's own snapshot to another one than its service had given. */
function wrongTrim(run: RecordedRun, variable: Variable | undefined, index: number): KeyEvent | undefined {
  const step = run.step(variable?.writer.event);
  const taken = step && step.told !== 'rpc' ? snapshotTakenIn(run, step)?.index : undefined;
  if (variable?.text !== String(index) || taken === undefined || taken === index) return undefined;
  const what: Action = { kind: 'trims-at-other-index', taken, index };
  return {
    ...mistake(run, variable.writer.event, what, 'raft.state-machine-safety/trim-at-index'),
    site: variable.writer.site,
  };
}

/** The restart before a wrong save, if it has not filled the variable that held the snapshot before. */
function forgottenSnapshot(run: RecordedRun, saving: number): KeyEvent | undefined {
  const node = run.step(saving)?.node ?? -1;
  const own = stepsOf(run, node, 0, saving);
  const saved = own.slice(0, -1).findLast(({ persists }) => persists?.some(({ snapshot }) => snapshot !== undefined));
  const boot = own.findLast(({ isRestart }) => isRestart);
  if (saved === undefined || boot === undefined || boot.event < saved.event) return undefined;
  const { length } =
    run.record.texts[saved.persists?.findLast(({ snapshot }) => snapshot !== undefined)?.snapshot ?? -1] ?? '';
  const holds = (text: unknown) =>
    text === `${length} bytes` || (typeof text === 'string' && text.endsWith(`(length ${length})`));
  const variables = valueAt(run, node, saved.event, []);
  const [path] = (variables && fieldsOf(variables).find(([, { text }]) => holds(text))) ?? [];
  const restored = valueAt(run, node, boot.event, path);
  if (path === undefined || restored === undefined || holds(restored.text)) return undefined;
  const what: Action = { kind: 'forgets-snapshot', variable: showPath(path.slice(1)), value: restored.text };
  return { ...mistake(run, boot.event, what, 'raft.durability/reload-snapshot'), variable: path, effect: 'load' };
}

function afterSave(
  run: RecordedRun,
  { event, persists = [] }: RecordedStep,
  { before, index, made }: { before: Disk; index: number; made: MadeSnapshots },
): Disk {
  const data =
    run.record.texts[persists.findLast(({ snapshot }) => snapshot !== undefined)?.snapshot ?? -1] ?? before.data;
  if (data === before.data && index === before.index) return before;
  // A log with no-op entries has greater indices than its service.
  const isNew = data !== '' && data !== before.data && index > before.index;
  if (isNew || !hasDisks(run) || !(made.endOf(data) < index)) return { data, index };
  const what: Action =
    data === before.data
      ? { kind: 'leaves-old-snapshot', index, data: made.contentOf(data) }
      : { kind: 'replaces-snapshot', index, data: made.contentOf(data) };
  return {
    data,
    index,
    wrong: before.wrong ?? { ...mistake(run, event, what, 'raft.durability/save-snapshot'), effect: 'save' },
  };
}

/** An InstallSnapshot that contradicts the snapshot which its sender has saved. */
function wrongRequest(
  run: RecordedRun,
  call: RaftCall,
  disk: Disk | undefined,
  made: MadeSnapshots,
): KeyEvent | undefined {
  if (disk === undefined || !hasDisks(run)) return undefined;
  const { sent, name, names, index, message } = call;
  if (!made.mayEndAt(disk.data, index) && names.index !== undefined) {
    const what: Action = {
      kind: 'sends-other-index',
      rpc: name,
      field: names.index,
      index,
      data: made.contentOf(disk.data),
    };
    return { ...mistake(run, sent, what, 'raft.state-machine-safety/send-snapshot'), field: names.index };
  }
  // Go's bytes are escaped in a message.
  if (message.args.length > disk.data.length && `${marksIn(message.args)}` === `${marksIn(disk.data)}`)
    return undefined;
  const [field] = Object.entries(parseMessage(message.args) ?? {}).find(([, value]) => typeof value !== 'number') ?? [];
  const what: Action = { kind: 'sends-other-data', rpc: name, index };
  return { ...mistake(run, sent, what, 'raft.state-machine-safety/send-snapshot'), ...(field && { field }) };
}

/** The snapshots that services have handed to Raft so far. */
class MadeSnapshots {
  /** The data, or its length → the indices of such snapshots. */
  readonly #indices = new Map<string | number, number[]>();
  #hasCutData = false;

  add({ index, data }: { index: number; data: string | number }): void {
    this.#hasCutData ||= /…( \(.* shown\))?$/.test(String(data));
    this.#indices.set(data, [...(this.#indices.get(data) ?? []), index]);
  }

  has(data: string): boolean {
    return this.#indicesOf(data) !== undefined;
  }

  /** The greatest index that a snapshot may end at; NaN for unknown data. */
  endOf(data: string): number {
    return Math.max(...(this.#indicesOf(data) ?? [data === '' ? 0 : Number.NaN]));
  }

  mayEndAt(data: string, index: number): boolean {
    // The record has only the beginning of a very long text, and does not see every kind of service.
    const isUnknown = data.endsWith('…') || this.#hasCutData || this.#indices.size === 0;
    return isUnknown || this.#indicesOf(data)?.includes(index) === true;
  }

  contentOf(data: string): SnapshotData {
    if (data === '') return 'empty';
    return this.has(data) ? { upTo: this.endOf(data) } : 'foreign';
  }

  #indicesOf(data: string): number[] | undefined {
    // The arguments of a call are recorded without the carriage return of a line end.
    return (
      this.#indices.get(data) ?? this.#indices.get(data.replaceAll('\r\n', '\n')) ?? this.#indices.get(data.length)
    );
  }
}
