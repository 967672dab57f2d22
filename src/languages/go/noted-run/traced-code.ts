import { type Change, changesBetween, unlessNet } from '../../../harness/nodes/variables/changes.ts';
import type { CodeNote, Site } from '../../../harness/nodes/variables/code-note.ts';
import { ENTRIES_MAX, entryOf, LineLog, MARK, outcomeOf } from '../../../harness/nodes/variables/line-log.ts';
import type { Compound, Value } from '../../../harness/nodes/variables/value.ts';
import { CodeRecorder } from '../../../testkit/lab-test/observed-run/code-recorder.ts';
import type { RecordedCode, RecordedStep, RecordedTurn } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { NotedRoot } from '../wasm/process-notes.ts';
import type { Server } from './noted-steps.ts';

const SITES_MAX = 20_000;
/** `linesMax` of `src/languages/go/guest-trace/tool`. */
const LINES_MAX = 2 ** 15;
const NOTHING: Compound = { kind: 'struct', keys: [], items: [] };

interface Watched {
  log: LineLog;
  goroutines: number[];
  /** The variables at the end of the last step. */
  before: Compound;
}

/** The statements and variables of a native run, from a traced build (`src/languages/go/guest-trace`). */
export class TracedCode {
  readonly #recorder = new CodeRecorder();
  readonly #sites: Site[] = [];
  /** By the build's number of a site. `fields` are the last ones of its targets, and include `*` if a target has none. */
  readonly #known = new Map<number, { site: number; fields: string[] }>();
  readonly #watched = new Map<Server, Watched>();
  /** By process, in the order of their starts. */
  readonly #turns = new Map<object, RecordedTurn[]>();

  /** @param table a file's name, and a line for each site. */
  addSites(process: object, table: string): void {
    this.turnsOf(process);
    const [file, ...rows] = table.split('\n');
    for (const [first, ...fields] of rows.map((row) => row.split(' '))) {
      const number = Number(first);
      if (this.#known.has(number) || this.#sites.length === SITES_MAX) continue;
      this.#known.set(number, { site: this.#sites.length, fields });
      const frame = `    at (/src/${file}:${Math.floor(number / 2) % LINES_MAX})`;
      this.#sites.push({ frame, ...(number % 2 === 1 && { name: '' }) });
    }
  }

  turnsOf(process: object): RecordedTurn[] {
    const turns = this.#turns.get(process) ?? [];
    this.#turns.set(process, turns);
    return turns;
  }

  addLines(server: Server, goroutine: number, entries: readonly number[]): void {
    const { log, goroutines } = this.#of(server);
    if (goroutines.at(-1) !== goroutine && goroutines.length < ENTRIES_MAX) {
      if (goroutines.length > 0) log.add(MARK.switch);
      goroutines.push(goroutine);
    }
    for (const entry of entries) {
      const site = this.#known.get(Math.floor(entry / 4))?.site;
      log.add(site === undefined ? MARK.gap : entryOf(site, outcomeOf(entry)));
    }
  }

  endStep(server: Server, step: RecordedStep): void {
    const watched = this.#of(server);
    const { log, goroutines } = watched;
    const { changes, writes } = this.#takeChanges(watched, server.roots ?? []);
    const ran = log.takeEntries();
    const note = {
      sites: this.#sites,
      ran,
      firsts: log.takeFirsts(),
      changes,
      writes,
      goroutines: goroutines.splice(0),
    };
    const chars = ran.length + (changes.length === 0 ? 0 : JSON.stringify([changes, writes]).length);
    Object.assign(step, this.#recorder.take(step.event, { ...note, chars }));
    if (!server.isUp) this.#watched.delete(server);
  }

  finish(): RecordedCode | undefined {
    const code = this.#recorder.reachedCode;
    return code && { ...code, turns: [...this.#turns.values()] };
  }

  #takeChanges(watched: Watched, roots: readonly NotedRoot[]): Pick<CodeNote, 'changes' | 'writes'> {
    if (roots.every(({ writes }) => writes.length === 0)) return { changes: [] };
    const { before } = watched;
    const writers = new StepWriters();
    const inOrder: Change[] = [];
    let now = before;
    for (const { name, writes } of roots) {
      for (const { site, value } of writes.splice(0)) {
        const next = withItem(now, name, value);
        for (const change of changesBetween(now, next, () => undefined)) {
          const writer = this.#siteOf(change, site);
          writers.add(change, writer);
          inOrder.push([change[0], change[1], writer]);
        }
        now = next;
      }
    }
    watched.before = now;
    // A new struct is empty at first, and each of its fields has its own writer.
    const changes = changesBetween(before, now, () => 0).map(
      ([path, value, site]): Change => [path, value, site < 0 ? site : writers.of([path, value, site])],
    );
    return { changes, writes: before === NOTHING ? undefined : unlessNet(inOrder) };
  }

  /** Go's library may have made a change earlier, unseen. So a statement gets only those that fit its targets. */
  #siteOf([path]: Change, number: number): number {
    const { site = -1, fields = [] } = this.#known.get(number) ?? {};
    return fields.some((field) => field === '*' || path.includes(`.${field}`)) ? site : -1;
  }

  #of(server: Server): Watched {
    const watched = this.#watched.get(server) ?? { log: new LineLog(SITES_MAX), goroutines: [], before: NOTHING };
    this.#watched.set(server, watched);
    return watched;
  }
}

function withItem({ keys, items }: Compound, key: string, value: Value): Compound {
  const place = keys.indexOf(key);
  return place < 0
    ? { kind: 'struct', keys: [...keys, key], items: [...items, value] }
    : { kind: 'struct', keys, items: items.with(place, value) };
}

/** The last writes to a variable. Each is a position among the writes of the step; −1: there is none. */
interface Written {
  whole: number;
  /** To any part of it. */
  inside: number;
  /** One that has removed an item. The end of a list takes all later elements with it. */
  removal: number;
  parts: Map<string, Written>;
}

/** Finds the statements behind the changes of a whole step, from the changes that each of its statements has made. */
class StepWriters {
  readonly #sites: number[] = [];
  readonly #root = unwritten();

  add([path, value]: Change, site: number): void {
    const position = this.#sites.push(site) - 1;
    let written = this.#root;
    for (const [depth, segment] of path.entries()) {
      written.inside = position;
      if (value === null && depth === path.length - 1) written.removal = position;
      const part = written.parts.get(segment) ?? unwritten();
      written.parts.set(segment, part);
      written = part;
    }
    written.whole = position;
  }

  /** The site of the last write that has touched the variable; −1: unknown. */
  of([path, value]: Change): number {
    let last = -1;
    let written = this.#root;
    for (const segment of path) {
      const part = written.parts.get(segment);
      if (part === undefined) return this.#sites[value === null ? Math.max(last, written.removal) : last] ?? -1;
      last = Math.max(last, part.whole);
      written = part;
    }
    return this.#sites[Math.max(last, written.inside)] ?? -1;
  }
}

function unwritten(): Written {
  return { whole: -1, inside: -1, removal: -1, parts: new Map() };
}
