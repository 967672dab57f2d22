import { isAbsolute } from 'node:path';

/** An instruction as the compiler lists it. */
export interface ListedInstruction {
  /** The 16 lowest bits of its address in Go's code. */
  pc: number;
  /** Import path of the file. */
  file: string;
  line: number;
  /** `I64Load`, `Call`, `If` … */
  op: string;
  /** Has the names of functions and package variables. */
  operand: string;
}

/** Name of a function in the module → its instructions. Closures and generic functions may share a name. */
export type Listing = ReadonlyMap<string, readonly (readonly ListedInstruction[])[]>;

/** Our packages in the student's module. The canary is listed, since it stands in for a student's code. */
const UNLISTED = ['labsnode', 'labsmain', 'labsfiles', 'labsnet', 'labssockets', 'labsexec', 'labrpc', 'labgob'];

/** The head of a function, or an instruction that is neither a remark nor the use of a variable of WebAssembly. Some have no line. */
const LINE =
  /^(?:(\S.*) STEXT |\t0x\w+ (\d+) \((.*?)(?::(\d+))?\)\t(?!(?:Get|Set|Tee|NOP|TEXT|FUNCDATA|PCDATA)\b)(\S+)\t?(.*))/gm;

/** The flags with which the compiler lists the student's packages. Every build has them: they are a part of the program. */
export function listingFlags(module: string): string[] {
  return [`-gcflags=${module}/...=-S`, ...UNLISTED.map((name) => `-gcflags=${module}/${name}=`)];
}

/**
 * Reads what the compiler prints with `-S`. The tables in a module have one line for all instructions between two calls;
 * the listing has the line of each.
 *
 * @param module the name of the student's module.
 */
export function readListing(output: string, module: string): Listing {
  const functions = new Map<string, ListedInstruction[][]>();
  const paths = new Map<string, string>();
  let instructions: ListedInstruction[] = [];
  for (const [, name, pc, path = '', line = 0, op = '', operand = ''] of output.matchAll(LINE)) {
    if (name !== undefined) {
      instructions = [];
      functions.set(nameInModule(name), [...(functions.get(nameInModule(name)) ?? []), instructions]);
      continue;
    }
    const file = paths.get(path) ?? importPathOf(path, module);
    paths.set(path, file);
    instructions.push({ pc: Number(pc), file, line: Number(line), op, operand });
  }
  return functions;
}

/** The output of a build that has failed, without the listing of the packages that compile. */
export function withoutListing(output: string): string {
  return output
    .replaceAll(/^(\t0x[0-9a-f]+ |\trel \d|.* S[A-Z]+ ([a-z]+ )*size=\d).*\n/gm, '')
    .replaceAll(/^# .*\n(?=# |(?![\s\S]))/gm, '');
}

/** Older versions of Go name the copy that they read (`overlay.ts`, `src/sdk/go/prepare/main.go`). */
function importPathOf(file: string, module: string): string {
  const name = file.slice(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
  if (/^[0-9a-f]{16}\.go$/.test(name)) return 'labs_copy.go';
  // The copy of a file at the top of the module has no plus. `-trimpath` leaves no other path absolute.
  return name.includes('+') || isAbsolute(file) ? `${module}/${name.replaceAll('+', '/')}` : file;
}

/** The linker keeps few characters of a name. */
export function nameInModule(name: string): string {
  return name.replace(/<\d+>$/, '').replaceAll(/[^\w.]/gu, '_');
}
