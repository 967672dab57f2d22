import { shownLine } from '../base/shown-text.ts';
import { bootSeed } from './nodes/boot-seed.ts';
import type { Hold, HoldPlan, TakenHold } from './nodes/hold.ts';
import { ProtocolViolation } from './nodes/protocol.ts';
import type { SimNode } from './nodes/sim-node.ts';
import type { Variation } from './variation.ts';

/** Holds that a run keeps. A program can write any number of such notes. */
const TAKEN_MAX = 50_000;
const NOTE = /^(\d{1,9})\t(\d{1,9})\t(\d{1,9})\t([01])\t(\d{1,9})\t([^\t]{1,300})\t([^\t]{0,300})\t([^\t]{0,300})/;

/** Tells whether the seed draws holds, or has drawn those that the variation lists. */
export function drawsHolds({ strategy }: Variation): boolean {
  return strategy?.name === 'holds';
}

/** Tells whether a run has a strategy that may delay messages beyond what its test counts on. */
export function delaysMessages(variation: Variation): boolean {
  return variation.strategy !== undefined && !drawsHolds(variation);
}

/** The holds of a world. */
export class Holds {
  /** In the order of time. */
  readonly taken: TakenHold[] = [];
  /** True if a woken goroutine may overtake its waker in the nodes that boot from now on. */
  drawsOvertaking = false;
  /** By node: the time by which its holds so far have ended. */
  readonly #untilMs: number[] = [];
  readonly #variation: Variation;
  readonly #clock: { readonly nowMs: number; readonly event: number };

  constructor(variation: Variation, clock: { readonly nowMs: number; readonly event: number }) {
    this.#clock = clock;
    this.#variation = variation;
  }

  /** The plan of a node that boots; undefined: no goroutine is held. */
  planFor({ id, incarnation, spec }: SimNode, seed: number | string): HoldPlan | undefined {
    const { holds, strategy } = this.#variation;
    if (holds !== undefined) {
      const isOwn = (hold: Hold) => (hold.node ?? id) === id && (hold.incarnation ?? incarnation) === incarnation;
      return { list: holds.filter(isOwn) };
    }
    const ofNode = `${spec.name}/${incarnation}`;
    if (drawsHolds(this.#variation)) return { seed: bootSeed(`${seed}/holds/${strategy?.salt}/${ofNode}`) };
    return this.drawsOvertaking ? { seed: bootSeed(`${seed}/overtaking/${ofNode}`), onlyOvertakes: true } : undefined;
  }

  /** Tells whether a goroutine of the node may be held now, or may have just gone on. */
  mayHold({ id }: SimNode): boolean {
    return this.#clock.nowMs <= (this.#untilMs[id] ?? -1);
  }

  /** Takes a node's note (`tell` in `src/languages/go/guest/node/holds.go`). @throws ProtocolViolation for a malformed one. */
  add({ id, incarnation }: SimNode, note: string): void {
    const { nowMs, event } = this.#clock;
    const [, fromMs, skip, ms, until, goroutine, at, after = '', inside = ''] = NOTE.exec(note) ?? [];
    if (at === undefined) throw new ProtocolViolation(`malformed hold ${JSON.stringify(note.slice(0, 80))}`);
    // A node's clock counts whole milliseconds.
    if (ms !== '0') this.#untilMs[id] = Math.max(this.#untilMs[id] ?? 0, Math.ceil(nowMs) + Number(ms));
    if (this.taken.length === TAKEN_MAX) return;
    const hold = {
      at: shownLine(at),
      ms: Number(ms),
      ...(until === '1' && { untilMessage: true }),
      node: id,
      incarnation,
      fromMs: Number(fromMs),
      ...(skip !== '0' && { skip: Number(skip) }),
    };
    const name = shownLine(inside.slice(inside.lastIndexOf('/') + 1));
    this.taken.push({ hold, atMs: nowMs, event, goroutine: Number(goroutine), inside: name, after: shownLine(after) });
  }
}
