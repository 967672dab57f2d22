const SYSTEMS =
  'aix|android|darwin|dragonfly|freebsd|hurd|illumos|ios|js|linux|nacl|netbsd|openbsd|plan9|solaris|wasip1|windows|zos';
const PROCESSORS = '386|amd64|arm|arm64|loong64|mips(?:64)?(?:le)?|ppc64(?:le)?|riscv64|s390x|wasm';
const NAME_TAGS = new RegExp(`(?:_(${SYSTEMS}))?(?:_(${PROCESSORS}))?(?:_test)?\\.go$`);

const OWN_TAGS = [
  ...(process.platform === 'win32' ? ['windows'] : [process.platform, 'unix']),
  process.arch === 'x64' ? 'amd64' : process.arch,
  'gc',
];

/** Tells whether a file's name and build constraints include it on this machine, without cgo. @see `go help buildconstraint` */
export function isCompiled(name: string, text: string, isRace: boolean): boolean {
  const holds = (tag: string) => OWN_TAGS.includes(tag) || /^go1\.\d+$/.test(tag) || (tag === 'race' && isRace);
  const [head = ''] = text.split(/^package\b/m, 1);
  const older = (head.match(/(?<=^\/\/ ?\+build ).{1,1000}/gm) ?? []).map((line) =>
    line.trim().replaceAll(/\s+/g, '||').replaceAll(',', '&&'),
  );
  const constraints = /(?<=^\/\/go:build\s).{1,1000}/m.exec(head) ?? older;
  const ofName = NAME_TAGS.exec(name)?.slice(1).filter(Boolean) ?? [];
  return [...ofName, ...constraints].every((expression) => evaluate(expression, holds));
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
