import type { Look } from '../../../../harness/nodes/protocol.ts';
import { type Change, changesBetween, unlessNet } from '../../../../harness/nodes/variables/changes.ts';
import type { CodeNote, Site } from '../../../../harness/nodes/variables/code-note.ts';
import { ENTRIES_MAX, entryOf, LineLog, MARK, OUTCOME } from '../../../../harness/nodes/variables/line-log.ts';
import { Rounds } from '../../../../harness/nodes/variables/rounds.ts';
import type { Start } from '../../../../harness/nodes/variables/start-note.ts';
import type { Compound } from '../../../../harness/nodes/variables/value.ts';
import type { CodeMap } from '../../release/layouts/code-map.ts';
import type { GoCompound } from '../../release/layouts/go-values.ts';
import type { GoInstance } from '../go-instance.ts';
import type { GoProgram } from '../go-program.ts';
import { entrancesOfStart, GoStarts } from './go-starts.ts';
import { GoVariables } from './go-variables.ts';
import { LineBudget } from './line-budget.ts';

/** Stores that are kept of one step: the last ones. */
const STORES_MAX = 32_768;
/** Stores that are looked at for all changes of one step. Further changes have no writer. */
const SEARCHED_MAX = 5_000_000;
/** The packages that keep keys on top of Raft. */
const OF_STORE = /(^|\/)(kvraft|shardkv)\d?\//;
const NOTHING: Compound = { kind: 'struct', keys: [], items: [] };

interface WatchedNode {
  variables: Pick<GoVariables, 'read'>;
  before: Compound;
  /** The last reading within this step, and the changes that have led to it. */
  interim?: { reading: Compound; changes: Change[] } | undefined;
}

/** Follows the nodes of an instrumented module: the lines of each step, and what they have changed. */
export class GoWatcher {
  /** The harness asks for term and role, which is no part of the step. */
  isSampling = false;
  readonly #look: Look;
  readonly #map: CodeMap;
  /** The lines, which are the sites of a note. Undefined once they have been told. */
  #sites: Site[] | undefined = [];
  /** By site of the map: the number of its line; −1: it is not the student's. */
  readonly #lineOf: Int32Array;
  readonly #log: LineLog;
  readonly #rounds: Rounds;
  /** By line. */
  readonly #isOfStore: readonly boolean[];
  readonly #nodes = new Map<number, WatchedNode>();
  /** The goroutine of each turn of the step. */
  readonly #goroutines: number[] = [];
  #entrancesOfStart: ReadonlySet<number> | undefined;
  /** The step's calls of `Start`. */
  readonly #starts: Start[] = [];
  #goroutine = 0;
  #line = -1;
  /** A ring of the step's stores, with three numbers for each: address, size and line. */
  readonly #stores = new Uint32Array(3 * STORES_MAX);
  #storeCount = 0;
  #searched = 0;
  /** For the hooks of `watch`. Whoever calls `onLine` directly has a budget of their own. */
  readonly #budget = new LineBudget('port');

  constructor(map: CodeMap, look: Look) {
    this.#map = map;
    this.#look = look;
    const [sites, numbers] = [[] as Site[], new Map<string, number>()];
    const keyOf = ({ place, line }: CodeMap['sites'][number]) => (line === 'first' ? ` ${place}` : place);
    for (const site of map.sites) {
      if (site.line === undefined || numbers.has(keyOf(site))) continue;
      numbers.set(keyOf(site), sites.length);
      sites.push({ frame: `    at (${site.place})`, ...(site.line === 'first' && { name: '' }) });
    }
    this.#sites = sites;
    this.#lineOf = Int32Array.from(map.sites, (site) => numbers.get(keyOf(site)) ?? -1);
    this.#log = new LineLog(sites.length);
    this.#rounds = new Rounds(sites.length);
    this.#isOfStore = sites.map(({ frame }) => OF_STORE.test(frame));
  }

  /** Listens to the hooks of the program in which a node runs from now on. */
  watch(nodeId: number, program: GoProgram): void {
    const { instance } = program;
    let sampler: number | undefined;
    const starts = new GoStarts(program, (this.#entrancesOfStart ??= entrancesOfStart(this.#map)), this.#starts);
    instance.listen('line', (_value, g, sp, site) => {
      if (this.#budget.isExhausted) {
        for (const hook of ['line', 'store'] as const) instance.listen(hook, undefined);
        return;
      }
      if (this.isSampling) sampler ??= g;
      if (this.#look === 'steps') starts.onLine(g, sp, site);
      if (g === sampler || this.#look === 'coverage') this.#log.reach(this.#lineOf[site] ?? -1);
      else if (this.#budget.spend()) {
        this.#readBetweenRounds(nodeId, this.#lineOf[site] ?? -1);
        this.onLine(g, site);
      }
    });
    if (this.#look === 'coverage') return;
    instance.listen('store', (address, _g, sp, site) => this.onWrite(instance, { address, sp, site }));
    if (program.roots === 0) this.forget(nodeId);
    else this.follow(nodeId, new GoVariables(instance, program.roots, nodeId));
  }

  /** Compares a node's variables after each of its steps. */
  follow(nodeId: number, variables: WatchedNode['variables']): void {
    this.#nodes.set(nodeId, { variables, before: NOTHING });
  }

  /** Takes a call of the hook `store`. */
  onWrite(instance: GoInstance, { address, sp, site }: { address: number; sp: number; site: number }): void {
    const { access, words = 0, removes } = this.#map.sites[site] ?? {};
    if (access !== undefined) this.#onStore((address >>> 0) + access.offset, access.size, site);
    for (let word = 1; word <= words; word++) {
      this.#onStore((instance.words[(sp >>> 2) + 2 * word] ?? 0) + (removes ? 1 : 0), 1, site);
    }
  }

  forget(nodeId: number): void {
    this.#nodes.delete(nodeId);
  }

  takeStarts(): Start[] {
    return this.#starts.splice(0);
  }

  /** @param mayLackLines true if the node may have run lines that nobody has followed. */
  endStep(nodeId: number, mayLackLines: boolean = false): CodeNote {
    const [sites, ran, firsts] = [this.#sites, this.#log.takeEntries(), this.#log.takeFirsts()];
    const node = this.#nodes.get(nodeId);
    const changes =
      node !== undefined && (ran !== '' || mayLackLines || node.before === NOTHING) ? this.#changesOf(node) : [];
    const goroutines = this.#goroutines.splice(0);
    [this.#sites, this.#goroutine, this.#line, this.#storeCount] = [undefined, 0, -1, 0];
    this.#budget.nextStep();
    this.#rounds.endStep();
    const writes = node?.interim && unlessNet(node.interim.changes);
    if (node !== undefined) node.interim = undefined;
    return { sites, ran, firsts, changes, writes, goroutines, ...(this.#budget.isExhausted && { isLast: true }) };
  }

  /** Takes a call of the hook `line`. */
  onLine(g: number, site: number): void {
    const [line, kind] = [this.#lineOf[site] ?? -1, this.#map.sites[site]?.line];
    if (g !== this.#goroutine && this.#goroutine !== 0) this.#log.add(MARK.switch);
    if (g !== this.#goroutine) this.#beginTurn(g);
    if (kind === 'branch') this.#log.add(entryOf(line, OUTCOME.either));
    else if (g !== this.#goroutine || line !== this.#line) this.#log.add(entryOf(line));
    // The deferred calls that follow say nothing about the way of a condition.
    if (kind === 'panic') {
      this.#log.add(MARK.switch);
      this.#beginTurn(g);
    }
    this.#goroutine = g;
    this.#line = line;
  }

  #beginTurn(g: number): void {
    if (this.#goroutines.length < ENTRIES_MAX) this.#goroutines.push(g);
  }

  /** A store in inlined code of the library belongs to the student's last line. */
  #onStore(address: number, size: number, site: number): void {
    const at = 3 * (this.#storeCount++ % STORES_MAX);
    const own = this.#lineOf[site]!;
    this.#stores[at] = address;
    this.#stores[at + 1] = size;
    const line = own < 0 ? this.#line : own;
    this.#stores[at + 2] = line + 1;
    if (this.#isOfStore[line]) this.#rounds.onWrite(line);
  }

  #readBetweenRounds(nodeId: number, line: number): void {
    if (line === this.#line || !this.#isOfStore[line] || !this.#rounds.onStatement(line)) return;
    const node = this.#nodes.get(nodeId);
    if (node !== undefined && node.before !== NOTHING) this.#advance(node, node.variables.read());
  }

  #advance(node: WatchedNode, reading: Compound): void {
    const { reading: last = node.before, changes = [] } = node.interim ?? {};
    node.interim = { reading, changes: changes.concat(this.#between(last, reading)) };
  }

  #changesOf(node: WatchedNode): Change[] {
    const [before, after] = [node.before, node.variables.read()];
    if (node.interim !== undefined) this.#advance(node, after);
    node.before = after;
    return this.#between(before, after);
  }

  #between(before: Compound, after: Compound): Change[] {
    this.#searched = 0;
    return changesBetween(before, after, (container, index, isAround) => {
      const [at, size] = (container as GoCompound).placeOf(index);
      // The removal of a key is noted as a store to the second byte of its map.
      if (container.kind === 'map' && index < 0 && size > 0) return this.#lastWriter(at + (isAround ? 0 : 1), 1);
      const item = container.items[index] as GoCompound | undefined;
      // The other fields of a struct say nothing about the one that has changed.
      const inner = isAround && item?.kind === 'struct' && item.items.length > 0 ? item.placeOf(0)[0] : -1;
      return (inner >= at && inner < at + size) || size === 0 ? undefined : this.#lastWriter(at, size);
    });
  }

  #lastWriter(start: number, size: number): number | undefined {
    const stores = this.#stores;
    for (let count = this.#storeCount - 1; count >= Math.max(0, this.#storeCount - STORES_MAX); count--) {
      if (++this.#searched > SEARCHED_MAX) break;
      const at = 3 * (count % STORES_MAX);
      if (stores[at]! < start + size && stores[at]! + stores[at + 1]! > start) return stores[at + 2]! - 1;
    }
    return undefined;
  }
}
