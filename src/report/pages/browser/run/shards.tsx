import { nameIn, type Path, type Variable, variableAt } from '../../../../failures/own-code/variable.ts';
import { field } from '../../../../failures/record/describe-step.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import type { Json } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { CodeProps } from './source-line.tsx';

/** More cells would not fit into the panel. */
const SHARDS_MAX = 64;
/** A step that catches up makes many configurations, of which the last ones are drawn. */
const CONFIGURATIONS_MAX = 3;

/** The group of each shard, if a value has the shape of the labs' configuration of shards. */
export function ownersIn(value: Json): readonly number[] | undefined {
  const shards = field(value, 'shards');
  if (!Array.isArray(shards) || shards.length > SHARDS_MAX || field(value, 'groups') === undefined) return undefined;
  return shards.length > 0 && shards.every((gid) => Number.isInteger(gid)) ? shards : undefined;
}

/** The same of a variable. */
function ownersOf(variable: Variable | undefined): readonly number[] | undefined {
  const fields = [...(variable?.parts ?? [])].map(([segment, part]) => {
    const items = part.text === 'list' ? [...(part.parts?.values() ?? [])] : [];
    return [nameIn(segment), items.map(({ text }) => Number(text))];
  });
  return ownersIn(Object.fromEntries(fields));
}

/** The configurations in which a step has changed something. The first one follows its predecessor, to show which shards have moved. */
export function ChangedShards({ code: { variables }, step }: Omit<CodeProps, 'page'>) {
  const root = variables.at(step.node, step.event);
  const changed = variables.differencesIn(step).map(({ path }) => path);
  const isConfiguration = (path: Path) => ownersOf(variableAt(root, path)) !== undefined;
  const around = changed.flatMap((path) => path.map((_, depth) => path.slice(0, depth + 1)).filter(isConfiguration));
  const last = [...new Map(around.map((path) => [showPath(path), path])).values()].slice(-CONFIGURATIONS_MAX);
  const drawn = [...last.slice(0, 1).map(predecessorOf), ...last].flatMap((path) => {
    const owners = ownersOf(variableAt(root, path));
    return owners === undefined ? [] : { name: showPath(path.slice(-2)), owners };
  });
  const gids = drawn.flatMap(({ owners }) => owners);
  return drawn.map(({ name, owners }) => (
    <p key={name} class="configuration">
      <code class="faint">{name}</code>
      <Shards owners={owners} gids={gids} />
    </p>
  ));
}

/** `configs[3]` → `configs[2]`. What is in no list gets a path that leads nowhere. */
function predecessorOf(path: Path): Path {
  return [...path.slice(0, -1), `[${Number(nameIn(path.at(-1) ?? '')) - 1}]`];
}

/**
 * A cell for each shard, with its number and its group. Each group has a colour of its own, and group 0 is nobody.
 *
 * @param gids the groups of all pictures that are compared.
 */
export function Shards({ owners, gids = owners }: { owners: readonly number[]; gids?: readonly number[] }) {
  const groups = [...new Set(gids)].filter((gid) => gid !== 0).sort((a, b) => a - b);
  return (
    <span class="shards">
      {owners.map((gid, shard) => (
        <span
          key={shard}
          class={gid === 0 ? 'cell term-0' : 'cell owned'}
          style={{ '--turn': groups.indexOf(gid) / groups.length }}
          title={`shard ${shard}: group ${gid}`}
        >
          <small>{shard}</small>
          {gid}
        </span>
      ))}
    </span>
  );
}
