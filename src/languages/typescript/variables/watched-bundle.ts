import vm from 'node:vm';
import { instrumenterSource } from '../../../harness/nodes/prelude-source.ts';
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
export interface WatchedBundle extends InstrumentedBundle {
  script: vm.Script;
  fileName: string;
}

/** Undefined for a bundle that cannot be instrumented. It then runs as it is. */
export function watchedBundle(bundle: Source): WatchedBundle | undefined {
  if (!made.has(bundle)) {
    const { code, fileName } = bundle;
    instrument ??= vm.runInThisContext(instrumenterSource()) as typeof instrumentBundle;
    try {
      const probed = instrument(code, fileName);
      made.set(bundle, { ...probed, fileName, script: new vm.Script(probed.code, { filename: fileName }) });
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof RangeError)) throw error;
      made.set(bundle, undefined);
    }
  }
  return made.get(bundle);
}

/** A step's notes as they would be without probes: stacks have the columns of the bundle. */
export function withoutProbes(notes: string, { fileName, insertions }: WatchedBundle): string {
  if (!notes.includes(fileName) && !notes.includes(PROBES)) return notes;
  return notes
    .replaceAll(/([\w.-]{1,40}):(\d{1,9}):(\d{1,9})/g, (place, file: string, line: string, column: string) =>
      file === fileName ? `${file}:${line}:${columnOf(Number(column) - 1, insertions.get(Number(line))) + 1}` : place,
    )
    .replaceAll(QUOTED_PROBE, '(…)');
}

function columnOf(shifted: number, insertions: readonly [column: number, length: number][] = []): number {
  let column = shifted;
  for (const [at, length] of insertions) {
    if (column < at) break;
    column = Math.max(at, column - length);
  }
  return column;
}
