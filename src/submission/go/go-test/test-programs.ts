import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isOutside } from '../../../base/is-outside.ts';
import { GO_MAIN } from '../../glomers/find-programs.ts';
import { goFiles } from '../source-files.ts';

/** A program that a test starts, or the reason why it cannot be run. */
export type FoundProgram = { codePath: string } | { refusal: string };

/** The programs that tests start. Each is built once, from the source beside its path: `main/raft1d.go` for `main/raft1d`. */
export class TestPrograms {
  readonly #root: string;
  readonly #build: (source: string) => Promise<{ codePath: string }>;
  readonly #bySource = new Map<string, Promise<{ codePath: string }>>();

  /** @param build takes a folder, or the one file of a program. */
  constructor(root: string, build: (source: string) => Promise<{ codePath: string }>) {
    this.#root = root;
    this.#build = build;
  }

  /** @param path a real one; undefined for a path outside the module. */
  async find(path: string | undefined): Promise<FoundProgram> {
    const source = (path === undefined ? [] : [`${path}.go`, path, dirname(path)])
      .filter((each) => !isOutside(this.#root, each))
      .find((each) => GO_MAIN.test(textOf(each)));
    if (source === undefined)
      return { refusal: 'labs go test starts only Go programs whose source is in this module, beside their path' };
    if (/^(import)?\s*"plugin"/m.test(textOf(source)))
      return { refusal: 'labs go test cannot load plugins; for MapReduce, run `labs test mapreduce`' };
    const built = this.#bySource.get(source) ?? this.#build(source);
    this.#bySource.set(source, built);
    return { codePath: (await built).codePath };
  }
}

/** The paths of the programs among a module's files whose names end a string in a package. */
export function namedPrograms(folder: string, files: readonly string[]): string[] {
  const names = new Set(textOf(folder).match(/(?<=["/])[\w-]+(?=")/g));
  return files.flatMap((file) => {
    const path = basename(file) === 'main.go' ? dirname(file) : file.replace(/\.go$/, '');
    return names.has(basename(path)) && GO_MAIN.test(textOf(file)) ? path : [];
  });
}

/** The text of a Go file, or of those in a folder; empty if there is none. */
export function textOf(path: string): string {
  if (!existsSync(path)) return '';
  if (!statSync(path).isDirectory()) return path.endsWith('.go') ? readFileSync(path, 'utf8') : '';
  return goFiles(path)
    .map((file) => textOf(join(path, file)))
    .join('\n');
}
