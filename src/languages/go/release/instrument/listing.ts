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

/**
 * Reads the instructions of the functions with a name in the module. Closures and generic functions may share a name. Many
 * functions are never asked for, because the linker has dropped them.
 */
export type Listing = (name: string) => readonly (readonly ListedInstruction[])[];

/** Our packages in the student's module. The canary is listed, since it stands in for a student's code. */
const UNLISTED = ['labsnode', 'labsmain', 'labsfiles', 'labsnet', 'labssockets', 'labsexec', 'labrpc', 'labgob'];

/** Follows the name of a function. */
const HEAD = ' STEXT ';
/** An instruction that is neither a remark nor the use of a variable of WebAssembly. Some have no line. */
const INSTRUCTION = /\n\t0x\w+ (\d+) \((.*?)(?::(\d+))?\)\t(?!(?:Get|Set|Tee|NOP|TEXT|FUNCDATA|PCDATA)\b)(\S+)\t?(.*)/g;

/** The flags with which the compiler lists the student's packages. Every build has them: they are a part of the program. */
export function listingFlags(module: string, other?: string): string[] {
  return [
    `-gcflags=${module}/...=-S${other === undefined ? '' : ` ${other}`}`,
    ...UNLISTED.map((name) => `-gcflags=${module}/${name}=`),
  ];
}

/**
 * Reads what the compiler prints with `-S`. The tables in a module have one line for all instructions between two calls;
 * the listing has the line of each.
 *
 * @param module the name of the student's module.
 */
export function readListing(output: Buffer, module: string): Listing {
  const texts = new Map<string, Buffer[]>();
  let end = output.length;
  for (const { name, start } of headsIn(output).reverse()) {
    texts.set(name, [output.subarray(start, end), ...(texts.get(name) ?? [])]);
    end = start;
  }
  const paths = new Map<string, string>();
  const instructionsIn = (text: Buffer) => {
    const instructions: ListedInstruction[] = [];
    for (const match of text.toString().matchAll(INSTRUCTION)) {
      const path = match[2]!;
      let file = paths.get(path);
      if (file === undefined) paths.set(path, (file = importPathOf(path, module)));
      const [pc, line] = [Number(match[1]), Number(match[3] ?? 0)];
      instructions.push({ pc, file, line, op: match[4]!, operand: match[5]! });
    }
    return instructions;
  };
  return (name) => texts.get(name)?.map(instructionsIn) ?? [];
}

function headsIn(output: Buffer): { name: string; start: number }[] {
  const heads = [];
  for (let at = output.indexOf(HEAD); at >= 0; at = output.indexOf(HEAD, at + 1)) {
    const start = output.lastIndexOf('\n', at) + 1;
    const name = output.toString('utf8', start, at);
    // A student's text may be in an operand or in the listing of data.
    if (/^\S/.test(name)) heads.push({ name: nameInModule(name), start });
  }
  return heads;
}

/** The output of a build that has failed, without the listing of the packages that compile. */
export function withoutListing(output: string): string {
  return output
    .replaceAll(/^(\t0x[0-9a-f]+ |\trel \d|.* S[A-Z]+ ([a-z]+ )*size=\d).*\n/gm, '')
    .replaceAll(/^# .*\n(?=# |(?![\s\S]))/gm, '');
}

/** Older versions of Go name the copy that they read (`overlay.ts`, `src/languages/go/guest/prepare/main.go`). */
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
