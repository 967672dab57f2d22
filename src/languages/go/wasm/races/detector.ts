import { CODE, wayAt } from '../../release/layouts/code-map.ts';
import type { GoInstance } from '../go-instance.ts';
import { type Access, Accesses, SITE_FIELDS, type WatchedCode } from './accesses.ts';
import { assign, join } from './clock.ts';
import { type Goroutine, Goroutines, ORIGIN } from './goroutines.ts';
import { Outside, requestKey } from './outside.ts';
import { ATOMIC, BLOCK_BYTES, type Shadow, WRITES } from './shadow.ts';
import { BOUNDS, CALLED, CALLED_BITS, IN_SLICE, SIGNAL } from './signals.ts';

/** The address that stands for all values of type `sync.Map`. */
const SYNC_MAPS = 8;
/** Offsets in Go's runtime: of the 16 bits with the size of a channel's values, and of the type that a pointer type points to. */
const [ELEMENT_SIZE_AT, ELEMENT_TYPE_AT] = [24, 48];
/** So many reads by reflection count while a goroutine holds a lock: a server encodes its whole log at every change. */
const LOCKED_READS_MAX = 32;

/** Accesses that a node is watched for. With more, code that polls would reach the limit of CPU time only because of the detector. */
const USES_MAX = 4_000_000;

export interface DetectorOptions {
  clock: { readonly nowMs: number };
  /** Called in the middle of the later access, once for each pair of places. */
  onRace(address: number, earlier: Access, later: Access): void;
  /** Will {@link Outside.onArrived} be called when a request reaches this node? Otherwise it counts as arrived at once. */
  hearsOfArrivals(nodeId: number): boolean;
}

/**
 * Finds the data races of one Go program: two accesses to the same byte, one of them a write, of which neither happens
 * before the other. It keeps nothing in the program's memory.
 *
 * @see The Go Memory Model
 */
export class Detector {
  readonly accesses: Accesses;
  readonly goroutines = new Goroutines();
  readonly outside = new Outside();
  readonly #shadow: Shadow;
  readonly #code: WatchedCode;
  readonly #program: GoInstance;
  readonly #options: DetectorOptions;
  #uses = 0;

  /** Begins to listen. */
  constructor(code: WatchedCode, program: GoInstance, options: DetectorOptions) {
    this.accesses = new Accesses(code.stacks, program, options.onRace);
    this.#shadow = this.accesses.shadow;
    this.#code = code;
    this.#program = program;
    this.#options = options;
    program.listen('access', (base, g, sp, site) => this.#onAccess(base >>> 0, g >>> 0, sp >>> 0, site));
    program.listen('call', (_, g, sp, called) => this.#onCall(g >>> 0, sp >>> 0, called));
  }

  /** A step begins. A program that has kept the detector busy runs on without it. */
  onStep(step: number): void {
    this.accesses.step = step;
    if (this.#uses < USES_MAX) return;
    this.#program.listen('access', undefined);
    this.#program.listen('call', undefined);
    this.#uses = 0;
  }

  #onAccess(base: number, g: number, sp: number, site: number): void {
    const { sites } = this.#code;
    const at = SITE_FIELDS * site;
    const place = sites[at + 4] === 1 ? ~site : 0;
    this.#use(g, base + sites[at]!, sites[at + 1]!, sites[at + 2]!, place, sp + sites[at + 3]!);
  }

  /** The call's return address is at `sp`, and its arguments are behind that. */
  #onCall(g: number, sp: number, called: number): void {
    const { words } = this.#program;
    const at = sp >>> 2;
    const first = words[at + 2]!;
    const second = words[at + 4]!;
    const third = words[at + 6]!;
    const kind = called & ((1 << CALLED_BITS) - 1);
    switch (kind) {
      case CALLED.signal:
        this.#onSignal(g, sp, first, second, third, words[at + 8]!, words[at + 10]!);
        return;
      case CALLED.memmove:
      case CALLED.memequal:
        this.#use(g, second, third, 0, 0, sp);
        this.#use(g, first, third, kind === CALLED.memmove ? WRITES : 0, 0, sp);
        return;
      case CALLED.fill:
        this.#use(g, first, second, WRITES, 0, sp);
        return;
      case CALLED.output:
        this.#use(g, second, third, 0, 0, sp);
        return;
      case CALLED.typedMove:
      case CALLED.typedClear:
        // A type begins with its size.
        if (kind === CALLED.typedMove) this.#use(g, third, words[first >>> 2]!, 0, 0, sp);
        this.#use(g, second, words[first >>> 2]!, WRITES, 0, sp);
        return;
      case CALLED.send:
        this.#use(g, second, words[(first + ELEMENT_SIZE_AT) >>> 2]! & 0xffff, 0, 0, sp);
        return;
      case CALLED.recycle:
        this.#shadow.clear(third, words[words[(second + ELEMENT_TYPE_AT) >>> 2]! >>> 2]!);
        return;
    }
    const goroutine = this.goroutines.at(g);
    if (goroutine.disabled > 0) return;
    const onlyTakes = kind === CALLED.atomicLoad || kind === CALLED.poolGet || kind === CALLED.mapLoad;
    const object = kind >= CALLED.mapLoad ? SYNC_MAPS : first;
    if (kind !== CALLED.atomicStore && kind !== CALLED.poolPut) join(goroutine.clock, this.#shadow.clockAt(object));
    if (kind <= CALLED.atomicChange && this.#code.stacks.codeAt(words[at]!) === CODE.own)
      this.#use(g, first, called >> CALLED_BITS, onlyTakes ? ATOMIC : ATOMIC | WRITES, 0, sp);
    if (!onlyTakes) this.#release(goroutine, object, true);
  }

  /** @param other the goroutine that it is about; 0: the one that runs. */
  #onSignal(g: number, sp: number, signal: number, other: number, at: number, size: number, caller: number): void {
    if (signal === SIGNAL.read || signal === SIGNAL.write) {
      if (caller === 0 && signal === SIGNAL.read && this.goroutines.at(g).countRead() > LOCKED_READS_MAX) return;
      // The hook's gate has kept back those for unwatched callers.
      this.#use(g, at, size, signal === SIGNAL.write ? WRITES : 0, 0, sp);
      return;
    }
    const { goroutines } = this;
    const running = goroutines.at(g);
    switch (signal) {
      case SIGNAL.mute:
      case SIGNAL.disable:
        running.isMuted ||= signal === SIGNAL.mute;
        running.disabled++;
        return;
      case SIGNAL.unmute:
      case SIGNAL.enable:
        running.isMuted &&= signal !== SIGNAL.unmute;
        // A copy of a program has not heard the beginning.
        running.disabled = Math.max(0, running.disabled - 1);
        return;
      case SIGNAL.start: {
        const parent = goroutines.at(at);
        // A goroutine of time.AfterFunc is started by the timer.
        const origin = parent.origin === ORIGIN.timer && at === g ? ORIGIN.timer : caller;
        goroutines.begin(other, origin, parent.isMuted ? [] : parent.clock.slice());
        parent.tick();
        return;
      }
      case SIGNAL.end:
        goroutines.end(g);
        return;
      case SIGNAL.timer:
        goroutines.begin(g, ORIGIN.timer, this.#shadow.clockAt(at)?.slice() ?? []);
        return;
      case SIGNAL.beginRpc:
      case SIGNAL.beginCall:
        goroutines.begin(g, signal === SIGNAL.beginRpc ? ORIGIN.rpc : ORIGIN.tester, []);
        return;
      case SIGNAL.beginSampling:
        running.isSampler = true;
        return;
      case SIGNAL.readAll:
        this.#readAll(g, sp, other, at, size);
        return;
      case SIGNAL.sweep:
        this.#sweep(other, at, size, caller);
        return;
      case SIGNAL.finalize:
        goroutines.joinAll(running);
        return;
      case SIGNAL.enterContext:
        goroutines.enterContext(g);
        return;
      case SIGNAL.leaveContext:
        goroutines.leaveContext(g);
        return;
    }
    if (running.disabled > 0) return;
    if (signal < SIGNAL.read) this.#meetOutside(running, signal, at, size, caller);
    else if (signal >= SIGNAL.lock) this.#noteLock(running, signal, at, g, sp);
    else this.#order(other === 0 ? running : goroutines.at(other), signal, at);
  }

  #readAll(g: number, sp: number, slice: number, list: number, count: number): void {
    const { words } = this.#program;
    const goroutine = this.goroutines.at(g);
    const end = Math.min((list >>> 2) + 2 * count, words.length - 1);
    for (let at = list >>> 2; at < end && goroutine.countRead() <= LOCKED_READS_MAX; at += 2) {
      const size = words[at + 1]!;
      this.#use(g, words[at]! + (size >= IN_SLICE ? slice : 0), size % IN_SLICE, 0, 0, sp);
    }
  }

  #order(goroutine: Goroutine, signal: number, at: number): void {
    if (signal === SIGNAL.acquire) join(goroutine.clock, this.#shadow.clockAt(at));
    else if (goroutine.isSampler && goroutine.lockedAt !== 0 && signal !== SIGNAL.releaseAcquire) return;
    else if (signal !== SIGNAL.releaseAcquire) this.#release(goroutine, at, signal === SIGNAL.releaseMerge);
    else {
      const before = this.#shadow.clockAt(at);
      this.#shadow.setClock(at, goroutine.clock.slice());
      goroutine.tick();
      join(goroutine.clock, before);
    }
  }

  #release(goroutine: Goroutine, at: number, merges: boolean): void {
    const clock = this.#shadow.ownClockAt(at);
    if (merges) join(clock, goroutine.clock);
    else assign(clock, goroutine.clock);
    goroutine.tick();
  }

  #noteLock(goroutine: Goroutine, signal: number, lock: number, g: number, sp: number): void {
    if (signal === SIGNAL.unlock) {
      goroutine.unlock(lock);
      return;
    }
    const { words } = this.#program;
    const { stacks, map } = this.#code;
    const at = stacks.nextOwn(words, sp, words[(g >>> 2) + 2]!);
    // The locks inside of log, gob and the like are not the student's.
    if (at === 0 || wayAt(map, stacks.callee) !== 'sync') return;
    // `Lock` changes the mutex atomically, and so races with a plain write. An RWMutex signals that itself.
    if (signal === SIGNAL.lock) this.#use(g, lock, 1, ATOMIC, 0, sp);
    goroutine.lock(lock, signal === SIGNAL.lock ? words[at >>> 2]! : -words[at >>> 2]!);
  }

  /** @param at with `size`: the arguments of a request to the node `to`. */
  #meetOutside(goroutine: Goroutine, signal: number, at: number, size: number, to: number): void {
    const { outside } = this;
    const { clock } = goroutine;
    const { nowMs } = this.#options.clock;
    if (signal === SIGNAL.fromTester || signal === SIGNAL.fromNetwork) {
      join(clock, signal === SIGNAL.fromTester ? outside.tester : outside.heardAt(nowMs));
      return;
    }
    if (signal === SIGNAL.toTester) join(outside.tester, clock);
    else if (signal === SIGNAL.toNetwork) outside.reply(nowMs, clock);
    else if (signal === SIGNAL.request && this.#options.hearsOfArrivals(to)) {
      const { bytes } = this.#program;
      const key = requestKey(to, size, (index) => bytes[at + index]!);
      outside.request(key, clock);
    } else outside.publish(clock);
    goroutine.tick();
  }

  /** Forgets the objects of a span that have no mark. */
  #sweep(marks: number, start: number, size: number, count: number): void {
    const { bytes } = this.#program;
    const last = Math.min(count, Math.floor((bytes.length - start) / Math.max(size, 8)));
    for (let first = 0, index = 0; index <= last; index++) {
      if (index < last && (bytes[marks + (index >>> 3)]! & (1 << (index & 7))) === 0) continue;
      if (index > first) this.#shadow.clear(start + first * size, (index - first) * size);
      first = index + 1;
    }
  }

  /** @param place with `from`: as for {@link Accesses.comeFrom}. */
  #use(g: number, start: number, size: number, kind: number, place: number, from: number): void {
    const { words } = this.#program;
    // A goroutine begins with the bounds of its stack. Nobody else can point there.
    const stackEnd = words[(g >>> 2) + 2]!;
    if ((start < stackEnd && start >= words[g >>> 2]!) || start < words[BOUNDS.constantsEnd >>> 2]!) return;
    if (start === words[BOUNDS.barrierSwitch >>> 2] || size === 0 || start + size > 4 * words.length) return;
    if (start >= words[BOUNDS.barrierStart >>> 2]! && start < words[BOUNDS.barrierEnd >>> 2]!) return;
    const goroutine = this.goroutines.at(g);
    if (goroutine.isMuted) return;
    if (goroutine.slot < 0) this.goroutines.giveSlot(goroutine);
    this.#uses += 1 + Math.floor(size / BLOCK_BYTES);
    this.accesses.comeFrom(place, from, stackEnd);
    this.accesses.check(goroutine, start, size, kind);
  }
}
