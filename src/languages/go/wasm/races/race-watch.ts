import { BLIND, raceNote } from '../../../../harness/nodes/data-race.ts';
import { EVENT, type NodeEvent } from '../../../../harness/nodes/protocol.ts';
import type { CodeMap } from '../../release/layouts/code-map.ts';
import type { GoProgram } from '../go-program.ts';
import { GoVariables } from '../variables/go-variables.ts';
import { WatchedCode } from './accesses.ts';
import { describeRace, type FoundRace, isStudents, type RaceContext } from './describe-race.ts';
import { Detector } from './detector.ts';
import { requestKey } from './outside.ts';

/** The things that a host does for the detector. */
export interface RaceHost {
  /** Starts a program in which no node runs. Undefined: there is no memory for it. */
  startSpare(): GoProgram | undefined;
  /** As `GoProgram.describeFrames`. */
  describeFrames(numbers: string): string;
}

interface WatchedNode {
  detector: Detector;
  found: FoundRace[];
  context: RaceContext;
}

/** Null: the detector has not found the canary's races in this module. */
const provenCode = new WeakMap<CodeMap, WatchedCode | null>();

/** The cases of `src/languages/go/guest/canary`: a correct one, and races on a field, a map and a slice. */
const CANARY_HAS_RACE = [false, true, true, true];

/** The race detectors of a host's nodes. */
export class RaceWatch {
  readonly #nodes = new Map<number, WatchedNode | typeof BLIND>();
  /** Node id → the number of its step, from 0 for its boot. */
  readonly #steps: (number | undefined)[] = [];

  onBoot(nodeId: number): void {
    this.#nodes.delete(nodeId);
    this.#steps[nodeId] = 0;
  }

  /** Looks for races in a program that runs this node alone. */
  watch(nodeId: number, program: GoProgram, host: RaceHost): void {
    const { map } = program;
    if (map !== undefined && !provenCode.has(map)) prove(map, host);
    const code = map && provenCode.get(map);
    if (!code) {
      this.#nodes.set(nodeId, BLIND);
      return;
    }
    const found: FoundRace[] = [];
    let variables: GoVariables | undefined;
    const pathOf = (address: number) =>
      (variables ??= new GoVariables(program.instance, program.roots)).pathOf(address);
    const detector = new Detector(code, program.instance, {
      clock: program.clock,
      onRace: (address, earlier, later) => found.push({ path: pathOf(address), earlier, later }),
      // With strict isolation, the other node has another host.
      hearsOfArrivals: (to) => this.#steps[to] !== undefined,
    });
    detector.onStep(this.#steps[nodeId] ?? 0);
    // Go tells the functions that are inlined at an address only if another address follows.
    const framesAt = (pc: number) => host.describeFrames(`${pc} 0`).match(/.+/g) ?? [];
    this.#nodes.set(nodeId, { detector, found, context: { map, origins: detector.goroutines.origins, framesAt } });
  }

  onStep(nodeId: number, { kind, detail, json }: NodeEvent): void {
    if (kind === EVENT.rpc) this.#onArrived(detail, nodeId, json);
    const step = (this.#steps[nodeId] ?? 0) + 1;
    this.#steps[nodeId] = step;
    const node = this.#nodes.get(nodeId);
    if (typeof node === 'object') node.detector.onStep(step);
  }

  /** A request has reached its receiver: whatever its sender hears from now on may be its consequence. */
  #onArrived(from: number, to: number, args: string): void {
    const sender = this.#nodes.get(from);
    if (typeof sender === 'object')
      sender.detector.outside.onArrived(requestKey(to, args.length, (index) => args.charCodeAt(index)));
  }

  /** The races since the last call. */
  takeNotes(nodeId: number): string {
    const node = this.#nodes.get(nodeId);
    if (node === BLIND) {
      this.forget(nodeId);
      return raceNote(BLIND);
    }
    if (node === undefined || node.found.length === 0) return '';
    return node.found
      .splice(0)
      .map((race) => describeRace(race, node.context))
      .filter(isStudents)
      .map(raceNote)
      .join('');
  }

  forget(nodeId: number): void {
    this.#nodes.delete(nodeId);
  }
}

/**
 * A detector that has gone blind would pass everything. So it has to find the known races in the very module that it is
 * going to watch, and no others, and the module must have lines of the student.
 */
function prove(map: CodeMap, host: RaceHost): void {
  const program = host.startSpare();
  if (program === undefined) return;
  const code = new WatchedCode(map);
  const isSound = CANARY_HAS_RACE.every((hasRace, number) => {
    let isFound = false;
    const onRace = () => {
      isFound = true;
    };
    new Detector(code, program.instance, { clock: program.clock, onRace, hearsOfArrivals: () => false });
    // A program that has ended while it was initialized fails for that.
    return !program.runCanary(number) || isFound === hasRace;
  });
  program.leave();
  provenCode.set(map, isSound && map.hasLines ? code : null);
}
