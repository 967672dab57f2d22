const TOKEN = /[\w\x80-\xff]+|\S/g;
/** The table has a cell for each pair of tokens. */
const CELLS_MAX = 1_000_000;

/**
 * The column in a student's line that corresponds to a column in our copy, into which several passes have inserted code. A column
 * within an insertion belongs to the student's next token. Both lines have a character for each byte, since Go counts bytes.
 *
 * @returns undefined if the copy is not the line with insertions.
 */
export function ownColumn(line: string, copy: string, column: number): number | undefined {
  if (line === copy) return column;
  const own = [...line.matchAll(TOKEN)];
  const all = [...copy.matchAll(TOKEN)];
  const kept = own.length * all.length > CELLS_MAX ? undefined : align(own.map(String), all.map(String));
  if (kept === undefined) return undefined;
  const places = own.map(({ index, 0: text }, i) => ({ index, inCopy: all[kept[i]!]!.index, length: text.length }));
  const place = places.find(({ inCopy, length }) => column <= inCopy + length);
  return place === undefined ? line.trimEnd().length + 1 : place.index + Math.max(1, column - place.inCopy);
}

/**
 * The position of each own token among all tokens. Insertions repeat the student's words, as `&rf.mu` before `rf.mu.Lock()`, so the
 * first match may be wrong. This takes the alignment with the fewest interruptions.
 */
function align(own: readonly string[], all: readonly string[]): number[] | undefined {
  /** For each position, the best alignment of the tokens so far that ends there. */
  let ends: (Alignment | undefined)[] = [];
  for (const [i, token] of own.entries()) {
    const before = ends;
    let best: Alignment | undefined;
    ends = all.map((other, at) => {
      const adjacent = before[at - 1];
      best = better(best, adjacent);
      if (other !== token) return undefined;
      if (i === 0) return { at, gaps: 0 };
      return better(
        adjacent && { at, gaps: adjacent.gaps, earlier: adjacent },
        best && { at, gaps: best.gaps + 1, earlier: best },
      );
    });
  }
  const positions: number[] = [];
  for (let each = ends.reduce(better, undefined); each !== undefined; each = each.earlier) positions.unshift(each.at);
  return positions.length === own.length ? positions : undefined;
}

interface Alignment {
  at: number;
  gaps: number;
  earlier?: Alignment;
}

function better(one: Alignment | undefined, other: Alignment | undefined): Alignment | undefined {
  return one === undefined || (other !== undefined && other.gaps < one.gaps) ? other : one;
}
