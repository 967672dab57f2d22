import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../../../base/assert.ts';
import { goSources, LIBRARY_SOURCES } from '../../build/go-sources.ts';
import type { Toolchain } from '../../build/toolchain.ts';

/** Go's sources are not as a patch expects. The message names the file, and what it lacks. */
export class PatchMismatch extends Error {
  override name = 'PatchMismatch';
}

/** The head of a function, with the names that the installed Go gives to its variables. */
export interface GoFunction {
  /** Empty unless it is a method. */
  receiver: string;
  parameters: readonly string[];
  /** Parameters and results, as in an interface. */
  signature: string;
}

/** Go code, in which `$this` is a function's receiver, `$1` its first parameter, and `$all` the list of its parameters. */
export type Statements = string | ((head: GoFunction) => string);

/**
 * The sources of Go's standard library, with edits that stay in memory. Paths are relative to `GOROOT/src`. Every edit
 * throws a {@link PatchMismatch} unless it finds its place.
 */
export class GoLibrary {
  readonly #folder: string;
  readonly #edited: Map<string, string>;

  /** @param edited texts of files that have been edited already. */
  constructor({ root }: Pick<Toolchain, 'root'>, edited: Readonly<Record<string, string>> = {}) {
    this.#folder = join(root, 'src');
    this.#edited = new Map(Object.entries(edited));
  }

  /** Absolute path → text, of the files that were edited. */
  get edited(): Record<string, string> {
    return Object.fromEntries(this.#edited);
  }

  /** The text of a file; empty if this version of Go has no such file. */
  read(file: string): string {
    const path = join(this.#folder, file);
    return this.#edited.get(path) ?? (existsSync(path) ? readFileSync(path, 'utf8') : '');
  }

  /** @param what the thing that the pattern looks for, in words. */
  find(file: string, pattern: RegExp, what: string): RegExpExecArray {
    const match = pattern.exec(this.read(file));
    if (match === null) throw new PatchMismatch(`its ${file} has no ${what}`);
    return match;
  }

  /** @param replacement as for `String.replace`. */
  replace(file: string, pattern: RegExp, what: string, replacement: string): void {
    this.find(file, pattern, what);
    this.#edited.set(join(this.#folder, file), this.read(file).replace(pattern, replacement));
  }

  /** Adds a file to a package. */
  add(file: string, text: string): void {
    this.#edited.set(join(this.#folder, file), text);
  }

  /** Adds a file of `src/languages/go/release/guest/library`, followed by the constants that it shares with the host. */
  addOurs(file: string, name: string, constants: Readonly<Record<string, number>> = {}): void {
    const text = known(goSources('library', LIBRARY_SOURCES).get(name), name);
    const declarations = Object.entries(constants).map(([constant, value]) => `const ${constant} = ${value}\n`);
    this.add(file, text + declarations.join(''));
  }

  append(file: string, declarations: string): void {
    this.find(file, /^package /m, 'package clause');
    this.#edited.set(join(this.#folder, file), `${this.read(file)}\n${declarations}\n`);
  }

  /**
   * Puts statements at the beginning of a function. Only its name has to stay the same between versions of Go.
   *
   * @param name `Exit`, or `Mutex.Lock` for a method.
   */
  prepend(file: string, name: string, statements: Statements): GoFunction {
    const [own, type] = name.split('.').reverse();
    const method = type === undefined ? '()' : `\\((\\w+) \\*${type}\\) `;
    const pattern = new RegExp(`^func ${method}${own}(\\((.*?)\\).*) \\{\\n`, 'm');
    const what = `function ${name}`;
    const [, receiver = '', signature = '', list = ''] = this.find(file, pattern, what);
    const parameters = [...list.matchAll(/(?:^|, )(\w+)/g)].map(([, parameter = '']) => parameter);
    const head = { receiver, parameters, signature };
    const code = (typeof statements === 'string' ? statements : statements(head))
      .replaceAll('$this', receiver)
      .replaceAll('$all', parameters.join())
      .replaceAll(/\$(\d)/g, (_, number) => parameters[number - 1] ?? '');
    this.replace(file, pattern, what, `$&${code}\n`);
    return head;
  }
}
