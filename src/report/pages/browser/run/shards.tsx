import { field } from '../../../../failures/record/describe-step.ts';
import type { Json } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import { termClass } from './format.ts';

/** More cells would not fit into the panel. */
const SHARDS_MAX = 64;

/** The group of each shard, if a value has the shape of the labs' configuration of shards. */
export function ownersIn(value: Json): readonly number[] | undefined {
  const shards = field(value, 'shards');
  if (!Array.isArray(shards) || shards.length > SHARDS_MAX || field(value, 'groups') === undefined) return undefined;
  return shards.length > 0 && shards.every((gid) => Number.isInteger(gid)) ? shards : undefined;
}

/** A cell for each shard, with its number and its group. The shards of one group have one colour, and group 0 is nobody. */
export function Shards({ owners }: { owners: readonly number[] }) {
  const groups = [...new Set(owners)].filter((gid) => gid !== 0).sort((a, b) => a - b);
  return (
    <span class="shards">
      {owners.map((gid, shard) => (
        <span key={shard} class={`cell ${termClass(groups.indexOf(gid) + 1)}`} title={`shard ${shard}: group ${gid}`}>
          <small>{shard}</small>
          {gid}
        </span>
      ))}
    </span>
  );
}
