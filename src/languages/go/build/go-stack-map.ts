import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { shownText } from '../../../base/shown-text.ts';
import { type SourcePlace, type StackMap, showPlace } from '../../../runner/submission/stack-map.ts';
import { ownName } from './overlay.ts';

const PLACE = /^(.*\()([^()]+\.go):(\d+)(\).*)$/;
/** Stand for a frame where no stack has the line: a type or its field, and the name of an RPC. */
const DECLARATION = /^(?:field (\w+) of|type) (?:(\w+)\.)?(\w+)$/;
const CALL = /^call of ([\w.]+)$/;

/** The name of the RPC that a stack stands for, if the server had no such method. */
export function calledRpc(stack: string): string | undefined {
  return CALL.exec(stack)?.[1];
}

/** Finds the student's files in what a Go program's stack names: import paths. */
export class GoStackMap implements StackMap {
  readonly #root: string;
  readonly #showFrom: string;
  readonly #files: ReadonlySet<string>;

  /**
   * @param showFrom the folder that shown paths are relative to, where that is shorter.
   * @param files those that went into the build. A program can print any path, so no other file has a place.
   */
  constructor(root: string, showFrom: string, files: readonly string[]) {
    this.#files = new Set(files);
    this.#root = root;
    this.#showFrom = showFrom;
  }

  mapStack(stack: string): { frames: string[]; places: SourcePlace[] } {
    const places: SourcePlace[] = [];
    const frames = stack.split('\n').flatMap((line, index) => {
      if (line.startsWith('goroutine ')) return [shownText(line)];
      const named = index <= 1 ? this.#search(line) : undefined;
      if (named !== undefined) {
        places.push(named);
        return [shownText(`at the ${line} (${showPlace(named, this.#showFrom)})`)];
      }
      const [, head = '', file = '', number, tail] = PLACE.exec(line) ?? [];
      const path = this.#locate(file);
      // A frame of the host, which ends code that does not return.
      if (path === undefined) return [];
      const place = { file: path, line: Number(number) };
      places.push(place);
      return [shownText(head.trimStart() + showPlace(place, this.#showFrom) + tail)];
    });
    return { frames, places };
  }

  /** Looks in the sources for what a line names. */
  #search(line: string): SourcePlace | undefined {
    const [, field, inPackage, type] = DECLARATION.exec(line) ?? [];
    const [, method] = CALL.exec(line) ?? [];
    if (type === undefined && method === undefined) return undefined;
    const declaration = new RegExp(`^\\s*(\\w+, *)*${field}\\b`);
    for (const file of [...this.#files].filter(existsSync)) {
      const lines = readFileSync(file, 'utf8')
        .split('\n')
        .map((text) => text.split('//', 1).join(''));
      const start = lines.findIndex((text) =>
        text.includes(type === undefined ? `"${method}"` : `type ${type} struct`),
      );
      const isElsewhere = inPackage !== undefined && !lines.some((text) => text.trim() === `package ${inPackage}`);
      if (start < 0 || isElsewhere) continue;
      const below = field === undefined ? 0 : lines.slice(start).findIndex((text) => declaration.test(text));
      if (below >= 0) return { file, line: start + below + 1 };
    }
    return undefined;
  }

  /** Behind an import path of any length, which begins with the module's name, is the path in its folder. */
  #locate(file: string): string | undefined {
    const parts = ownName(file).split('/');
    for (let first = 1; first < parts.length; first++) {
      const path = join(this.#root, ...parts.slice(first));
      if (this.#files.has(path)) return path;
    }
    return undefined;
  }
}
