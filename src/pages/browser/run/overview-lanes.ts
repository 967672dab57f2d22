import type { RecordedRun } from '../../../failures/record/recorded-run.ts';

/** Height of a line with a name. */
const NAME_PX = 12;
/** Height of a lane that shares its name with others. */
const THIN_PX = 6;
/** With more servers, those of a group share a name. */
const NAMED_MAX = 7;
/** The overview always stays in view, so it leaves out folded lanes if it would be higher. */
const HEIGHT_MAX_PX = 66;

/** Servers that stand under one name in the overview. */
export interface LaneGroup {
  name: string;
  nodes: readonly number[];
  top: number;
  height: number;
}

/** Arranges the servers so that every name has a line. Where there is no room for all, the folded ones are left out. */
export function overviewLanes(run: RecordedRun, folded: ReadonlySet<number>): LaneGroup[] {
  const servers = [...run.record.nodes.keys()].filter((node) => !run.isClient(node));
  const all = arrange(run, servers);
  return heightOf(all) <= HEIGHT_MAX_PX
    ? all
    : arrange(
        run,
        servers.filter((node) => !folded.has(node)),
      );
}

export function heightOf(groups: readonly LaneGroup[]): number {
  return groups.reduce((sum, { height }) => sum + height, 0);
}

function arrange(run: RecordedRun, servers: readonly number[]): LaneGroup[] {
  const stemOf = (node: number) =>
    servers.length > NAMED_MAX ? run.name(node).replace(/[ -]\d+[a-z]?$/, '') : run.name(node);
  const groups: LaneGroup[] = [];
  for (const stem of new Set(servers.map(stemOf))) {
    const nodes = servers.filter((node) => stemOf(node) === stem);
    const name = nodes.length === 1 ? run.name(nodes[0]!) : stem.replace(/[a-z]$/, '$&s');
    groups.push({ name, nodes, top: heightOf(groups), height: Math.max(NAME_PX, nodes.length * THIN_PX) });
  }
  return groups;
}
