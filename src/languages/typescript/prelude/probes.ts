import { entryOf, LineLog, MARK, OUTCOME } from '../../../harness/nodes/variables/line-log.ts';
import { Rounds } from '../../../harness/nodes/variables/rounds.ts';

/** Writes that are kept of one step: the last ones. */
export const WRITES_MAX = 1_024;
const ROOTS_MAX = 64;
/** In place of a key: the statement may write any part of the object. */
export const ANY_KEY = undefined;

/**
 * The functions that an instrumented bundle calls (`variables/typescript/instrument-bundle.ts`). They return what they are
 * given, and call nothing that a submission could have changed. The host reads the fields.
 */
export class Probes {
  readonly lines: LineLog;
  /** A ring of the step's writes. The probes themselves stand for the variables, and undefined for any object. */
  readonly objects: unknown[] = [];
  readonly keys: unknown[] = [];
  readonly sites: number[] = [];
  writes = 0;
  latestSite = 0;
  /** The variables at which the node's state begins. */
  readonly names: string[] = [];
  readonly getters: (() => unknown)[] = [];
  isBooting = true;
  /** The harness asks for term and role, which is no part of the step. */
  isSampling = false;
  readonly rounds: Rounds;
  /** A function of the host. Neither it nor its errors may reach the submission. */
  #read: (() => void) | undefined;

  constructor(sites: number) {
    this.lines = new LineLog(sites);
    this.rounds = new Rounds(sites);
  }

  readBetweenRounds(read: () => void): void {
    this.#read ??= read;
  }

  statement(site: number): void {
    this.latestSite = site;
    if (this.isSampling) this.lines.reach(site);
    else this.lines.add(entryOf(site));
    if (this.#read === undefined || this.isBooting || this.isSampling || !this.rounds.onStatement(site)) return;
    try {
      this.#read();
    } catch {
      // The stack is nearly full. The end of the step is still read.
    }
  }

  condition(site: number, value: unknown): unknown {
    if (!this.isSampling) this.lines.add(entryOf(site, value ? OUTCOME.yes : OUTCOME.no));
    return value;
  }

  resumed(site: number, value: unknown): unknown {
    this.latestSite = site;
    this.lines.add(MARK.switch);
    this.lines.add(entryOf(site));
    return value;
  }

  write(site: number, key: unknown, object: unknown): unknown {
    const at = this.writes++ % WRITES_MAX;
    this.objects[at] = object;
    this.keys[at] = key;
    this.sites[at] = site;
    this.rounds.onWrite(site);
    return object;
  }

  /** The key of the last write is known only now. */
  key(site: number, key: unknown): unknown {
    const at = (this.writes - 1) % WRITES_MAX;
    if (this.sites[at] === site) this.keys[at] = key;
    return key;
  }

  assigned(site: number, name: string, value: unknown): unknown {
    this.write(site, name, this);
    return value;
  }

  variable(name: string, get: () => unknown): void {
    if (!this.isBooting || this.names.length === ROOTS_MAX) return;
    this.names[this.names.length] = name;
    this.getters[this.getters.length] = get;
  }

  made(name: string, value: unknown): unknown {
    this.variable(name, () => value);
    return value;
  }

  /** The prototypes of the student's own classes, whose methods report their writes. */
  readonly prototypes: unknown[] = [];

  owns(prototype: unknown): void {
    if (this.prototypes.length < WRITES_MAX) this.prototypes[this.prototypes.length] = prototype;
  }

  /** A class with private fields → their names, and functions that read them. */
  readonly privates: [names: string[], read: (object: unknown) => unknown[] | undefined][] = [];

  fields(names: string[], read: (object: unknown) => unknown[] | undefined): void {
    if (this.privates.length < WRITES_MAX) this.privates[this.privates.length] = [names, read];
  }
}
