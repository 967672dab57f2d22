import type { Storyline } from '../../../failures/explain/storyline.ts';

/** With so few lanes there is room for all. */
const LANES_MAX = 8;

/**
 * Nodes without a part in the story of a failure, whose lanes begin folded where there are many: clients, and groups of servers
 * in which nothing is told. Servers that had ended for good before the story are always folded. If the rest is still too much, only those with a part remain.
 */
export function quietNodes(story: Storyline): ReadonlySet<number> {
  const { run } = story;
  const { nodes } = run.record;
  const [first] = story.keyEvents;
  const isOver = (node: number) =>
    first !== undefined &&
    run.changesOf(node).every(({ at }) => at < first.event) &&
    !run.statusAt(node, first.event).isUp;
  const isGroupOver = (node: number) =>
    nodes.every(({ name }, other) => groupOf(name) !== groupOf(run.name(node)) || isOver(other));
  const over = new Set([...nodes.keys()].filter(isGroupOver));
  if (nodes.length - over.size <= LANES_MAX) return over;
  const active = new Set<number>();
  for (const row of story.rows()) {
    if (row.kind !== 'step') continue;
    active.add(row.step.node);
    const message = run.messageOf(row.step);
    if (message !== undefined) active.add(message.from).add(message.to);
  }
  const groups = new Set([...active].map((node) => groupOf(run.name(node))));
  const quiet = (isQuiet: (node: number) => boolean) =>
    new Set([...nodes.keys()].filter((node) => over.has(node) || isQuiet(node)));
  const alone = quiet((node) => !active.has(node) && (run.isClient(node) || !groups.has(groupOf(run.name(node)))));
  return nodes.length - alone.size <= LANES_MAX + 1 ? alone : quiet((node) => !active.has(node));
}

/** `server-101-2` → `server-101-`: servers of one group differ in their last number. */
function groupOf(name: string): string {
  return name.replace(/\d+$/, '');
}
