import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesBelow } from '../../src/base/files-below.ts';
import { withTree } from '../../src/failures/source/parse.ts';

/**
 * @typedef {import('@vscode/tree-sitter-wasm').Node} Node
 * @typedef {{ from: number, to: number, text: string }} Edit
 * @typedef {(program: Program, random: import('../../src/base/random.ts').RandomStream) => void} Rewrite
 */

/** The files of the handouts that a copy of a solution holds, too. */
const OF_HANDOUT =
  /_test\.go$|\/(labrpc|labgob|mrapps|tester1|kvtest1)\/|(?<!\/mr)\/(persister|apply_msg|rpc|shardrpc|shardcfg|raftapi)\.go$/;

/** @type {(node: Node, text: string) => Edit} */
export const replace = ({ startIndex, endIndex }, text) => ({ from: startIndex, to: endIndex, text });

/** @type {(at: number, text: string) => Edit} */
export const insert = (at, text) => ({ from: at, to: at, text });

/** @type {(node: Node, name: string) => Node | null} */
export const field = (node, name) => node.childForFieldName(name);

/** @type {(node: Node, ...types: string[]) => Node[]} */
export const below = (node, ...types) => node.descendantsOfType(types);

/** The nearest node above that has one of the types. @type {(node: Node, ...types: string[]) => Node | undefined} */
export function above({ parent }, ...types) {
  return parent === null || types.includes(parent.type) ? (parent ?? undefined) : above(parent, ...types);
}

/** The source files of a solution in a folder, which is a copy. Every change is written at once. */
export class Program {
  /** Path → text, for the files that a student writes. @type {Map<string, string>} */
  own = new Map();
  /** The same for those that the handout supplies. @type {Map<string, string>} */
  given = new Map();
  /** The paths that have been written or removed, in order. @type {string[]} */
  changed = [];

  /** @param {string} folder */
  constructor(folder) {
    this.folder = folder;
    for (const path of filesBelow(folder).filter((each) => /\.(go|ts)$/.test(each)))
      (OF_HANDOUT.test(path) ? this.given : this.own).set(path, readFileSync(join(folder, path), 'utf8'));
  }

  /** @type {(path: string, text: string) => void} */
  write(path, text) {
    if (this.own.get(path) === text) return;
    writeFileSync(join(this.folder, path), text);
    if (/\.(go|ts)$/.test(path)) this.own.set(path, text);
    this.changed.push(path);
  }

  /** @type {(path: string, newPath: string) => void} */
  move(path, newPath) {
    this.write(newPath, this.own.get(path));
    rmSync(join(this.folder, path));
    this.own.delete(path);
    this.changed.push(path);
  }

  /** Collects values from the syntax trees. A tree lives only during the call. @type {<T>(find: (root: Node, path: string) => T[], files?: Map<string, string>) => T[]} */
  collect(find, files = this.own) {
    return [...files].flatMap(([path, text]) => withTree(path, text, (root) => find(root, path)));
  }

  /** Edits each of the student's files. Of two edits that overlap, the later one is left out. @param {(root: Node, path: string) => Edit[]} editsOf */
  edit(editsOf) {
    for (const [path, text] of [...this.own]) {
      const edits = withTree(path, text, (root) => editsOf(root, path));
      let [result, end] = ['', 0];
      for (const edit of edits.toSorted((a, b) => a.from - b.from)) {
        if (edit.from < end) continue;
        result += text.slice(end, edit.from) + edit.text;
        end = edit.to;
      }
      this.write(path, result + text.slice(end));
    }
  }
}
