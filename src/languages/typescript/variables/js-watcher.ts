import type { Look } from '../../../harness/nodes/protocol.ts';
import { type Change, changesBetween, unlessNet } from '../../../harness/nodes/variables/changes.ts';
import type { CodeNote } from '../../../harness/nodes/variables/code-note.ts';
import type { Compound, Value } from '../../../harness/nodes/variables/value.ts';
import { ANY_KEY, type Probes, WRITES_MAX } from '../prelude/probes.ts';
import { type JsCompound, JsValues } from './js-values.ts';

interface Write {
  object: unknown;
  key: unknown;
  site: number;
}

interface Root {
  name: string;
  /** The name in the student's code, which several roots may have. */
  variable: string;
  get(): unknown;
}

/** Writes of statements that await are remembered, because the value arrives in a later step. */
const LATE_WRITES_MAX = 32;
const NOTHING: Compound = { kind: 'struct', keys: [], items: [] };

/** Follows one node of an instrumented bundle: the statements of each step, and what they have changed. */
export class JsWatcher {
  readonly #probes: Probes;
  readonly #look: Look;
  readonly #awaiting: ReadonlySet<number>;
  readonly #values: JsValues;
  #roots: Root[] | undefined;
  #before = NOTHING;
  #late: Write[] = [];
  /** The last reading within this step, and the changes that have led to it. */
  #interim: { reading: Compound; changes: Change[] } | undefined;

  constructor(probes: Probes, look: Look, awaiting: ReadonlySet<number>) {
    this.#probes = probes;
    this.#look = look;
    this.#awaiting = awaiting;
    this.#values = new JsValues(probes);
  }

  /** Also reads the variables within steps, so that one entry cannot hide the writes of another. */
  followRounds(): void {
    this.#probes.readBetweenRounds(() => {
      if (this.#probes.writes > WRITES_MAX) return;
      const writes = this.#noteWrites();
      this.#advance(
        this.sampling(() => this.#read()),
        writes,
      );
    });
  }

  /** Runs what the harness asks after each step. Its statements are no part of the step. */
  sampling<Result>(ask: () => Result): Result {
    this.#probes.isSampling = true;
    try {
      return ask();
    } finally {
      this.#probes.isSampling = false;
    }
  }

  endStep(): CodeNote {
    const probes = this.#probes;
    const [ran, firsts] = [probes.lines.takeEntries(), probes.lines.takeFirsts()];
    const isWritten = probes.writes > 0 || probes.isBooting || (ran !== '' && this.#late.length > 0);
    const changes = this.#look === 'steps' && (isWritten || this.#values.hasForeignObjects) ? this.#changes() : [];
    [probes.isBooting, probes.writes] = [false, 0];
    const writes = this.#interim && unlessNet(this.#interim.changes);
    this.#interim = undefined;
    probes.rounds.endStep();
    return { ran: this.#look === 'steps' ? ran : '', firsts, changes, writes };
  }

  #changes(): Change[] {
    const writes = this.#noteWrites();
    this.#late = writes.filter(({ site }) => this.#awaiting.has(site)).slice(-LATE_WRITES_MAX);
    const [before, after] = [this.#before, this.#read()];
    if (this.#interim !== undefined) this.#advance(after, writes);
    this.#before = after;
    return this.#between(before, after, writes);
  }

  #advance(reading: Compound, writes: readonly Write[]): void {
    const { reading: last = this.#before, changes = [] } = this.#interim ?? {};
    this.#interim = { reading, changes: changes.concat(this.#between(last, reading, writes)) };
  }

  /** A probe comes before its write, which an earlier reading may therefore have missed. So all of the step's writes count. */
  #noteWrites(): Write[] {
    const { objects, keys, sites, writes: count } = this.#probes;
    const writes = [...this.#late];
    for (let index = Math.max(0, count - WRITES_MAX); index < count; index++) {
      const at = index % WRITES_MAX;
      writes.push({ object: objects[at], key: keys[at], site: Number(sites[at]) });
    }
    if (count > WRITES_MAX) this.#values.onWritten(undefined);
    for (const { object } of writes) this.#values.onWritten(object);
    return writes;
  }

  #between(before: Compound, after: Compound, writes: readonly Write[]): Change[] {
    return changesBetween(before, after, (container, index) => {
      const [object, key] = (container as JsCompound).sourceOf(index);
      const isKey = (other: unknown) => other === key || (typeof other !== 'object' && String(other) === key);
      const own = writes.filter((write) => write.object === object);
      if (index < 0) return container.kind === 'struct' ? undefined : own.at(-1)?.site;
      // A method of a list may move any element, but `Object.assign` seldom writes a field that a statement has just written.
      const named = own.findLast((write) => isKey(write.key) || (write.key === ANY_KEY && container.kind === 'list'));
      const unknown = object === this.#probes ? writes.findLast((write) => write.object === undefined) : undefined;
      return (named ?? own.findLast((write) => write.key === ANY_KEY) ?? unknown)?.site;
    });
  }

  #read(): JsCompound {
    const roots = (this.#roots ??= this.#findRoots());
    const held = roots.map(heldBy);
    this.#values.begin(new Map(held.map((value, index) => [value, roots[index]!.name])));
    const shown: [Root, Value][] = roots.flatMap((root, index) => {
      const value = this.#values.read(held[index]);
      return value === undefined ? [] : [[root, value]];
    });
    return {
      kind: 'struct',
      keys: shown.map(([{ name }]) => name),
      items: shown.map(([, value]) => value),
      sourceOf: (index) => [this.#probes, shown[index]?.[0].variable],
    };
  }

  /** The variables that the boot has named, without those whose objects are parts of others. */
  #findRoots(): Root[] {
    const { names, getters } = this.#probes;
    const all = Array.from(names, (name, index) => ({ name: String(name), variable: name, get: getters[index]! }));
    const isPartOf = (part: Root, whole: Root) => {
      const values = new JsValues(this.#probes);
      values.begin(new Map());
      values.read(heldBy(whole));
      return values.hasRead(heldBy(part));
    };
    const objects = all.filter((root) => typeof heldBy(root) === 'object');
    const roots: Root[] = [];
    for (const root of all) {
      // Of objects that hold each other, the first is shown.
      const isBelow = (other: Root) =>
        other !== root && isPartOf(root, other) && (all.indexOf(other) < all.indexOf(root) || !isPartOf(other, root));
      if (objects.includes(root) && objects.some(isBelow)) continue;
      let { name } = root;
      for (let number = 2; roots.some((other) => other.name === name); number++) name = `${root.name}${number}`;
      roots.push({ ...root, name });
    }
    return roots;
  }
}

function heldBy({ get }: Root): unknown {
  try {
    return get();
  } catch {
    // The declaration has not been reached yet.
    return undefined;
  }
}
