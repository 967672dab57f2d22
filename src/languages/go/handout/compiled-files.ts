import type { MachineName } from '../../../testkit/lab-test/original.ts';

const SYSTEMS =
  'aix|android|darwin|dragonfly|freebsd|hurd|illumos|ios|js|linux|nacl|netbsd|openbsd|plan9|solaris|wasip1|windows|zos';
const PROCESSORS = '386|amd64|arm|arm64|loong64|mips(?:64)?(?:le)?|ppc64(?:le)?|riscv64|s390x|wasm';
const NAME_TAGS = new RegExp(`(?:_(${SYSTEMS}))?(?:_(${PROCESSORS}))?(?:_test)?\\.go$`);

const LINUX_TAGS = ['linux', 'unix', 'amd64', 'gc'];

export interface GoFile {
  name: string;
  text: string;
}

/** The build of a handout's tests, which is for Linux on both machines. */
export interface TestBuild {
  machine: MachineName;
  isRace?: boolean | undefined;
  /** The files that Go compiles, among some; undefined if there is no Go to ask. */
  askGo?<File extends GoFile>(files: readonly File[]): File[] | undefined;
}

/** The files that a build includes. Go is asked only about those with build constraints, and most handouts have none. */
export function compiledFiles<File extends GoFile>(files: readonly File[], build: TestBuild): Set<File> {
  const doubtful = files.filter(
    ({ name, text }) => tagsInName(name).length > 0 || /go:build|\+build/.test(headOf(text)),
  );
  if (doubtful.length === 0) return new Set(files);
  const included = build.askGo?.(doubtful) ?? doubtful.filter((file) => seemsCompiled(file, build));
  return new Set([...files.filter((file) => !doubtful.includes(file)), ...included]);
}

/** The comments above a file's package clause. */
export function headOf(text: string): string {
  return /^(?:\s+|\/\/.*|\/\*[\s\S]*?\*\/)*/.exec(text)?.[0] ?? '';
}

function tagsInName(name: string): string[] {
  return NAME_TAGS.exec(name)?.slice(1).filter(Boolean) ?? [];
}

/** A guess for a computer without Go, which can still list tests and count points. @see `go help buildconstraint` */
function seemsCompiled({ name, text }: GoFile, { isRace = false }: TestBuild): boolean {
  const holds = (tag: string) => LINUX_TAGS.includes(tag) || /^go1\.\d+$/.test(tag) || (tag === 'race' && isRace);
  const head = headOf(text);
  const older = (head.match(/(?<=^\/\/ ?\+build ).{1,1000}/gm) ?? []).map((line) =>
    line.trim().replaceAll(/\s+/g, '||').replaceAll(',', '&&'),
  );
  const constraints = /(?<=^\/\/go:build\s).{1,1000}/m.exec(head) ?? older;
  return [...tagsInName(name), ...constraints].every((expression) => evaluate(expression, holds));
}

function evaluate(expression: string, holds: (tag: string) => boolean): boolean {
  const words: string[] = expression.match(/[\w.]+|&&|\|\||\S/g) ?? [];
  const take = (word: string) => words[0] === word && words.shift() !== undefined;
  const list = (between: string, item: () => boolean): boolean[] => [
    item(),
    ...(take(between) ? list(between, item) : []),
  ];
  const any = (): boolean => list('||', () => list('&&', one).every(Boolean)).some(Boolean);
  const one = (): boolean => {
    if (take('!')) return !one();
    if (!take('(')) return holds(words.shift() ?? '');
    const value = any();
    take(')');
    return value;
  };
  return any();
}
