import { SourceMap, type SourceMapPayload } from 'node:module';
import { shownText } from '../../../base/shown-text.ts';
import { BUNDLE_NAME } from '../../../harness/nodes/bundle.ts';
import { type SourcePlace, type StackMap, showPlace } from '../../../runner/submission/stack-map.ts';

/** Whoever throws may make up any stack: this much of it is looked at. */
const STACK_LINES_MAX = 200;
const LINE_CHARS_MAX = 500;

/** Finds the student's file and line behind a place in the bundle. */
export class BundleSourceMap implements StackMap {
  readonly #map: SourceMap;
  readonly #showFrom: string;

  /** @param showFrom the folder that shown paths are relative to, where that is shorter. */
  constructor(mapText: string, showFrom: string) {
    this.#showFrom = showFrom;
    this.#map = new SourceMap(JSON.parse(mapText) as SourceMapPayload);
  }

  /** @param line 1-based. @param column 1-based. */
  place(line: number, column: number): SourcePlace | undefined {
    const entry = this.#map.findEntry(line - 1, column - 1);
    if (!('originalSource' in entry) || entry.originalSource === undefined) return undefined;
    return { file: entry.originalSource, line: entry.originalLine + 1, column: entry.originalColumn + 1 };
  }

  /** The name in the source of the identifier at a place; undefined if the bundler has not changed it. */
  name(line: number, column: number): string | undefined {
    return (this.#map.findEntry(line - 1, column - 1) as { name?: string }).name;
  }

  mapStack(stack: string): { frames: string[]; places: SourcePlace[] } {
    const frames: string[] = [];
    const places: SourcePlace[] = [];
    for (const line of stack.split('\n', STACK_LINES_MAX)) {
      if (line.length > LINE_CHARS_MAX) continue;
      const match = /^\s+at (?:(.*?) \()?(.+?):(\d+):(\d+)\)?$/.exec(line);
      if (match === null || match[2] !== BUNDLE_NAME) continue;
      const place = this.place(Number(match[3]), Number(match[4]));
      if (place === undefined || isGlue(place.file)) continue;
      places.push(place);
      const where = showPlace(place, this.#showFrom);
      frames.push(match[1] === undefined ? `at ${where}` : `at ${shownText(match[1])} (${where})`);
    }
    return { frames, places };
  }
}

function isGlue(file: string): boolean {
  return file.endsWith('labs-glue.js') || /[\\/]src[\\/]sdk[\\/]/.test(file);
}
