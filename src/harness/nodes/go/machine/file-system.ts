import { type JsTable, type JsValue, table } from '../js-values.ts';

/** The sizes of what is no file (`src/sdk/go/system/system-files.go`). */
const [MISSING, FOLDER] = [-1, -2];

/** The content of a real file, or the names in a real folder; undefined: there is none that the machine may see. */
export type ReadReal = (path: string) => Uint8Array | string[] | undefined;

/** A file whose buffer may be longer than its content. */
interface File {
  buffer: Uint8Array;
  size: number;
}

/**
 * The files of a simulated machine. It begins with those of the module, and its changes stay in memory. A folder exists
 * when a file in it does.
 */
export class FileSystem {
  readonly #readReal: ReadReal;
  /** Null: the file has been removed. */
  readonly #files = new Map<string, File | null>();
  /** The functions that programs call. Paths arrive as bytes, one for each character. */
  readonly calls: JsTable;

  constructor(readReal: ReadReal) {
    this.#readReal = readReal;
    const pathOf = (bytes: JsValue) => Buffer.from(String(bytes), 'latin1').toString();
    this.calls = table({
      size: (path) => this.#file(pathOf(path))?.size ?? (this.#names(pathOf(path)) === undefined ? MISSING : FOLDER),
      list: (path) => this.#names(pathOf(path))?.join('/') ?? '',
      create: (path) => void this.#files.set(pathOf(path), { buffer: new Uint8Array(), size: 0 }),
      read: (path, at) => {
        const file = this.#file(pathOf(path));
        return file?.buffer.subarray(Number(at), file.size) ?? new Uint8Array();
      },
      room: (path, at, length) => this.#room(pathOf(path), Number(at), Number(length)),
      move: (from, to) => {
        const file = this.#file(pathOf(from)) ?? null;
        this.#files.set(pathOf(from), null);
        if (to !== '') this.#files.set(pathOf(to), file);
        return undefined;
      },
    });
  }

  #file(path: string): File | undefined {
    const real = this.#files.has(path) ? undefined : this.#readReal(path);
    if (real instanceof Uint8Array) this.#files.set(path, { buffer: real, size: real.length });
    return this.#files.get(path) ?? undefined;
  }

  /** Undefined: the path is no folder. */
  #names(path: string): string[] | undefined {
    const real = this.#readReal(path);
    const prefix = path.replace(/\/?$/, '/');
    const names = new Set(Array.isArray(real) ? real.filter((name) => this.#files.get(prefix + name) !== null) : []);
    for (const [other, file] of this.#files) {
      if (file !== null && other.startsWith(prefix)) names.add(other.slice(prefix.length).replace(/\/.*/s, ''));
    }
    return names.size > 0 || Array.isArray(real) ? [...names].sort() : undefined;
  }

  /** The part of a file into which a program writes. */
  #room(path: string, at: number, length: number): Uint8Array {
    const file = this.#file(path);
    if (file === undefined) return new Uint8Array(length);
    file.size = Math.max(file.size, at + length);
    if (file.size > file.buffer.length) {
      const { buffer } = file;
      file.buffer = new Uint8Array(2 * file.size);
      file.buffer.set(buffer);
    }
    return file.buffer.subarray(at, at + length);
  }
}
