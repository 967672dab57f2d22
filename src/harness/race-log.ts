import { BLIND, type DataRace, racesIn } from './nodes/data-race.ts';
import type { SimNode } from './nodes/sim-node.ts';

/** An event of a run. */
export interface Moment {
  event: number;
  atMs: number;
}

/** A data race, with the events in which its accesses happened. */
export interface SeenRace extends DataRace {
  node: SimNode;
  incarnation: number;
  earlierAt: Moment;
  laterAt: Moment;
}

/** Of a program that is all races, so many are kept. */
const RACES_MAX = 500;

/** The data races that the nodes of a world report in their notes. They are no part of the trace. */
export class RaceLog {
  readonly races: SeenRace[] = [];
  /** Has a node said that the detector does not work with its program? */
  isBlind = false;
  /** Node id → event and time of each step of its incarnation, one after the other. */
  readonly #steps: number[][] = [];

  /** A node has made a step. */
  add(node: SimNode, isBoot: boolean, event: number, atMs: number, notes: string): void {
    const steps = (isBoot ? undefined : this.#steps[node.id]) ?? [];
    this.#steps[node.id] = steps;
    steps.push(event, atMs);
    if (notes === '') return;
    const momentOf = (step: number) => ({ event: steps[2 * step] ?? event, atMs: steps[2 * step + 1] ?? atMs });
    for (const race of racesIn(notes)) {
      if (race === BLIND) this.isBlind = true;
      else if (this.races.length < RACES_MAX)
        this.races.push({
          ...race,
          node,
          incarnation: node.incarnation,
          earlierAt: momentOf(race.earlier.step),
          laterAt: { event, atMs },
        });
    }
  }
}
