import vm from 'node:vm';
import { instrumenterSource } from '../../prelude-source.ts';
import type { instrumentBundle } from './instrument-bundle.ts';
import { type InstrumentedBundle, PROBES } from './instrumented-bundle.ts';

interface Source {
  code: string;
  fileName: string;
}

/** A call of a probe, as V8 quotes it in the message of a TypeError. */
const QUOTED_PROBE = /\$labs[\w.]{1,40}\(\.\.\.\)/g;

let instrument: typeof instrumentBundle | undefined;
const made = new WeakMap<Source, WatchedBundle | undefined>();

/** A bundle with probes, for runs that somebody looks at. */
export class WatchedBundle {
  readonly script: vm.Script;
  readonly sites: InstrumentedBundle['sites'];
  readonly awaiting: ReadonlySet<number>;
  readonly #insertions: InstrumentedBundle['insertions'];
  readonly #fileName: string;

  /** Undefined for a bundle that cannot be instrumented. It then runs as it is. */
  static of(bundle: Source): WatchedBundle | undefined {
    if (!made.has(bundle)) {
      instrument ??= vm.runInThisContext(instrumenterSource()) as typeof instrumentBundle;
      try {
        made.set(bundle, new WatchedBundle(instrument(bundle.code, bundle.fileName), bundle.fileName));
      } catch (error) {
        if (!(error instanceof SyntaxError || error instanceof RangeError)) throw error;
        made.set(bundle, undefined);
      }
    }
    return made.get(bundle);
  }

  private constructor({ code, sites, awaiting, insertions }: InstrumentedBundle, fileName: string) {
    this.script = new vm.Script(code, { filename: fileName });
    this.sites = sites;
    this.awaiting = new Set(awaiting);
    this.#insertions = insertions;
    this.#fileName = fileName;
  }

  /** A step's notes as they would be without probes: stacks have the columns of the bundle. */
  withoutProbes(notes: string): string {
    if (!notes.includes(this.#fileName) && !notes.includes(PROBES)) return notes;
    return notes
      .replaceAll(/([\w.-]{1,40}):(\d{1,9}):(\d{1,9})/g, (place, file: string, line: string, column: string) =>
        file === this.#fileName ? `${file}:${line}:${this.#columnOf(Number(line), Number(column) - 1) + 1}` : place,
      )
      .replaceAll(QUOTED_PROBE, '(…)');
  }

  #columnOf(line: number, shifted: number): number {
    let column = shifted;
    for (const [at, length] of this.#insertions.get(line) ?? []) {
      if (column < at) break;
      column = Math.max(at, column - length);
    }
    return column;
  }
}
