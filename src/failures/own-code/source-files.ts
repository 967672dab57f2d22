import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { isInPackage, shownPath } from '../../base/paths.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { StackMap } from '../../runner/submission/stack-map.ts';

/** Longer files are not shown: nobody wrote them by hand. */
const SOURCE_BYTES_MAX = 400_000;

const PACKAGE_FILES_MAX = 50;

export interface SourceFile {
  /** Its path in the submission. */
  name: string;
  text: string;
}

/** The folder of a submission, with the texts that were built. Other files are read when they are needed. */
export interface SourceVersion {
  folder: string;
  texts?: ReadonlyMap<string, string> | undefined;
  /** The folder to which the paths of its places are relative; absent: the working directory. */
  showFrom?: string | undefined;
}

/** Reads the files that places name, as long as they belong to the submission. */
export class SourceFiles {
  readonly #folder: string;
  readonly #built: ReadonlyMap<string, string> | undefined;
  readonly #showFrom: string | undefined;
  readonly #files = new Map<string, SourceFile | undefined>();

  static of({ folder, texts, showFrom }: SourceVersion): SourceFiles {
    return new SourceFiles(folder, texts, showFrom);
  }

  /** @param built path → text of a file when it was built. Other files are read now. */
  constructor(folder: string, built?: ReadonlyMap<string, string>, showFrom?: string) {
    this.#showFrom = showFrom;
    this.#folder = realpathSync.native(folder);
    this.#built = built;
  }

  /** The real path of a file with this name. */
  pathOf(name: string): string {
    return join(this.#folder, name);
  }

  /** Its path in a report. */
  shownPathOf(name: string): string {
    return shownLine(shownPath(this.pathOf(name), this.#showFrom), 4_096);
  }

  /** Undefined for a file that lies elsewhere, as behind a link or in an npm package. */
  at(path: string): SourceFile | undefined {
    if (!this.#files.has(path)) this.#files.set(path, this.#read(resolve(this.#showFrom ?? '', path)));
    return this.#files.get(path);
  }

  /** Gives a place its path in the submission. */
  withName<Place extends { file: string }>(place: Place): Place {
    return { ...place, file: shownLine(this.at(place.file)?.name ?? place.file, 4_096) };
  }

  /** The same for quoted lines. */
  withNames<Fact extends { lines: readonly { file: string }[] }>(fact: Fact): Fact {
    return { ...fact, lines: fact.lines.map((each) => this.withName(each)) };
  }

  /** The other files of the Go packages of some files, without their tests. Types and constants may be declared there. */
  goFilesBeside(names: readonly string[]): SourceFile[] {
    const folders = new Set(names.filter((name) => name.endsWith('.go')).map((name) => dirname(this.pathOf(name))));
    return [...folders].flatMap((folder) =>
      this.#namesIn(folder)
        .filter((name) => /(?<!_test)\.go$/.test(name))
        .sort()
        .slice(0, PACKAGE_FILES_MAX)
        .flatMap((name) => this.at(join(folder, name)) ?? [])
        .filter(({ name }) => !names.includes(name)),
    );
  }

  #namesIn(folder: string): string[] {
    const built = [...(this.#built?.keys() ?? [])].filter((path) => dirname(path) === folder);
    return built.length > 0 ? built.map((path) => basename(path)) : readdirSync(folder);
  }

  #read(file: string): SourceFile | undefined {
    try {
      const built = this.#built?.get(file);
      const path = built === undefined ? realpathSync.native(file) : file;
      const name = relative(this.#folder, path);
      if (name.startsWith('..') || isInPackage(name)) return undefined;
      if (built !== undefined) return built.length > SOURCE_BYTES_MAX ? undefined : { name, text: built };
      if (!statSync(path).isFile() || statSync(path).size > SOURCE_BYTES_MAX) return undefined;
      return { name, text: readFileSync(path, 'utf8') };
    } catch {
      // A file that is gone since the code was built is not shown.
      return undefined;
    }
  }

  /** The student's lines in a recorded stack. */
  linesIn(stack: string | undefined, map: StackMap): { file: string; line: number }[] {
    return map.mapStack(stack ?? '').places.flatMap(({ file, line }) => {
      const name = this.at(file)?.name;
      return name === undefined ? [] : { file: name, line };
    });
  }
}
