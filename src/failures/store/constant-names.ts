/** Go's lists of constants, and TypeScript's enums. */
const DECLARATION = /\bconst \(([^)]{0,5000})\)|\benum \w+ \{([^}]{0,5000})\}/g;
const MEMBER = /^(\w+)(?:\s+[\w.]+)?(?:\s*=\s*(.+))?$/;

/**
 * The names of the numbers that a field can hold. They are those of the one list of constants with which the source assigns or
 * compares that field. Empty if there is no such list, or more than one.
 */
export function constantNames(sources: readonly string[], field: string): Map<string, string> {
  const text = sources.join('\n').replaceAll(/\/\/.*/g, '');
  const uses = text.matchAll(/\b(\w+)(?:\[[^\n=]{1,60}\])?\s*(?:[=!]?==?|:)\s*(?:\w+\.)?(\w+)/g);
  const used = new Set([...uses].flatMap(([, left, right = '']) => (left === field ? right : [])));
  // A list of plain numbers may have constants of any meaning.
  const lists = [...text.matchAll(DECLARATION)].map(([, inGo, inEnum]) =>
    membersOf(inGo ?? inEnum ?? '', !inGo).filter(([, name]) => !inGo || inGo.includes('iota') || used.has(name)),
  );
  const [list = [], other] = lists.filter((members) => members.some(([, name]) => used.has(name)));
  const isClear = ([number, name]: [string, string]) => list.every((each) => each[0] !== number || each[1] === name);
  return new Map(other ? [] : list.filter(isClear));
}

/** The members whose values are plain: a number, `iota`, or `iota` and a number. */
function membersOf(body: string, isEnum: boolean): [number: string, name: string][] {
  const lines = body.split(isEnum ? ',' : '\n').flatMap((line) => line.trim() || []);
  let number = -1;
  let counts = true;
  return lines.flatMap((line, position): [string, string][] => {
    const [, name, value] = MEMBER.exec(line) ?? [];
    const iota = /^iota(?: ?\+ ?(\d+))?$/.exec(value ?? '');
    if (value !== undefined) counts = isEnum || iota !== null;
    if (name !== undefined && value === undefined) number += Number(counts);
    else number = iota ? position + Number(iota[1] ?? 0) : Number(value);
    return name === undefined || Number.isNaN(number) ? [] : [[String(number), name]];
  });
}
