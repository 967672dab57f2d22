import type { BlockTree, TreeBlock } from './block-tree.ts';

/** A block in a picture, or a stretch of blocks in which nothing happens. */
export interface ChainCell {
  column: number;
  /** The branch, counted from the top. */
  row: number;
  /** The height, or for a stretch its number of blocks: `+12`. */
  text: string;
  isStretch: boolean;
  parent: ChainCell | undefined;
  payments: readonly string[];
  /** Those whose chain ends here. */
  followers: readonly string[];
  /** No peer has it in its chain, and it is not in a tie with the longest one. */
  isAbandoned: boolean;
}

/** Forks beyond this number of branches are left out, the shortest first. */
const BRANCHES_MAX = 12;

/** Arranges blocks from left to right, with the longest chain on top and each fork below it. */
export function layOutChain({ blocks, tips }: BlockTree, columnsMax: number): ChainCell[] {
  const byHash = new Map(blocks.map((block) => [block.hash, block]));
  const pathTo = (hash: string): TreeBlock[] => {
    const path: TreeBlock[] = [];
    for (let block = byHash.get(hash); block !== undefined; block = byHash.get(block.parent)) path.unshift(block);
    return path;
  };
  const tipHeights = tips.map(({ hash }) => byHash.get(hash)?.height);
  const tied = blocks.filter(({ height }) => height === Math.max(...tipHeights.map((each) => each ?? 0)));
  const followed = new Set([...tips, ...tied].flatMap(({ hash }) => pathTo(hash)));
  const branches = branchesOf(blocks, pathTo);
  const named = (block: TreeBlock) => block.payments.some((words) => words.includes('→'));
  const isTip = (block: TreeBlock) => tips.some(({ hash }) => hash === block.hash);
  const landmarks = branches.flatMap((branch) => [
    ...branch.slice(0, 1).flatMap(({ height }) => (height === 0 ? 0 : [height - 1, height])),
    ...branch.filter((block) => block === branch.at(-1) || named(block) || isTip(block)).map(({ height }) => height),
  ]);
  const starts = columnsOf(new Set(landmarks), columnsMax);
  const cells = new Map<TreeBlock | undefined, ChainCell>();
  const rowEnds: number[] = [];
  return branches.flatMap((branch) => {
    const columnOf = ({ height }: TreeBlock) => starts.findLastIndex((start) => start <= height);
    const columns = [...new Set(branch.map(columnOf))];
    // Short forks share a row, unless one is followed by names.
    const free = rowEnds.findIndex((end) => end + 1 < (columns[0] ?? 0));
    const row = free < 0 ? rowEnds.length : free;
    rowEnds[row] = branch.some(isTip) || branch === branches[0] ? Infinity : (columns.at(-1) ?? 0);
    return columns.map((column) => {
      const group = branch.filter((block) => columnOf(block) === column);
      const [first] = group as [TreeBlock];
      const cell: ChainCell = {
        ...{ column, row, isStretch: group.length > 1, isAbandoned: !followed.has(first) },
        text: group.length > 1 ? `+${group.length}` : String(first.height),
        parent: cells.get(byHash.get(first.parent)),
        payments: group.flatMap(({ payments }) => payments),
        followers: tips.filter(({ hash }) => group.some((block) => block.hash === hash)).map(({ name }) => name),
      };
      for (const block of group) cells.set(block, cell);
      return cell;
    });
  });
}

/** Who follows some cells of one branch: `peers`, or `newcomer at 0, peers` if one is behind. Empty for nobody. */
export function followersText(cells: readonly ChainCell[]): string {
  const ends = new Map(cells.flatMap((cell) => cell.followers.map((name) => [name, cell] as const)));
  return [...ends].map(([name, cell]) => (cell === cells.at(-1) ? name : `${name} at ${cell.text}`)).join(', ');
}

/** Splits the tree into the longest chain and the forks, which follow from left to right. */
function branchesOf(blocks: readonly TreeBlock[], pathTo: (hash: string) => TreeBlock[]): TreeBlock[][] {
  const taken = new Set<TreeBlock>();
  const branches = blocks
    .toSorted((a, b) => b.height - a.height)
    .flatMap((last) => {
      if (taken.has(last)) return [];
      const branch = pathTo(last.hash).filter((block) => !taken.has(block));
      for (const block of branch) taken.add(block);
      return [branch];
    });
  const longest = branches.toSorted((a, b) => b.length - a.length).slice(0, BRANCHES_MAX);
  return longest.sort((a, b) => (a[0]?.height ?? 0) - (b[0]?.height ?? 0));
}

/** The first height of each column. A landmark has a column of its own, as long as there is room. */
function columnsOf(landmarks: ReadonlySet<number>, columnsMax: number): number[] {
  const all = Array.from({ length: Math.max(...landmarks) + 1 }, (_, height) => height);
  if (all.length <= columnsMax) return all;
  const starts = all.filter((height) => landmarks.has(height) || landmarks.has(height - 1));
  const step = Math.ceil(starts.length / columnsMax);
  return starts.filter((_, place) => place % step === 0);
}
