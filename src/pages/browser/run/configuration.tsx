import { field } from '../../../failures/record/describe-step.ts';
import type { Json } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import { termClass } from './format.ts';

/** A configuration of the shards: the group of each shard. */
export function isConfiguration(value: Json): boolean {
  return Array.isArray(field(value, 'shards')) && typeof field(value, 'groups') === 'object';
}

/** A cell for each shard, with its group. Shards of one group have one colour. */
export function Configuration({ config }: { config: Json }) {
  const shards = field(config, 'shards') as readonly Json[];
  const groups = [...new Set(shards)].filter((gid) => gid !== 0).sort();
  return (
    <span class="configuration">
      <span class="faint">configuration</span> {JSON.stringify(field(config, 'num') ?? null)}
      <span class="shards">
        {shards.map((gid, shard) => (
          <span key={shard} class={`cell ${termClass(groups.indexOf(gid) + 1)}`} title={`shard ${shard}: group ${gid}`}>
            {gid === 0 ? '–' : JSON.stringify(gid)}
          </span>
        ))}
      </span>
    </span>
  );
}
