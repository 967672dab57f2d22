import { field } from '../../../failures/record/describe-step.ts';
import type { Json } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import { termClass } from './format.ts';

/** Longer texts, and lists with more items, are folded. Nothing is cut off. */
const TEXT_MAX = 220;
const ITEMS_MAX = 4;

/** JSON for people: a line for each field, and lists one item below the other. */
export function Value({ value }: { value: Json }) {
  if (!isObject(value) || isConfiguration(value)) {
    return (
      <div class="value">
        <Part value={value} />
      </div>
    );
  }
  return (
    <dl class="value">
      {Object.entries(value).map(([name, field]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <Part value={field} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Part({ value }: { value: Json }) {
  if (isConfiguration(value)) return <Configuration config={value} />;
  if (Array.isArray(value)) {
    if (value.length === 0) return <span class="faint">empty</span>;
    const items = (value as readonly Json[]).map((item, place) => (
      <li key={place}>
        <Part value={item} />
      </li>
    ));
    if (items.length <= ITEMS_MAX) return <ol>{items}</ol>;
    return (
      <details>
        <summary>{items.length} items</summary>
        <ol>{items}</ol>
      </details>
    );
  }
  if (isObject(value)) {
    return (
      <>
        {Object.entries(value).map(([name, field]) => (
          <span key={name} class="field">
            <span class="faint">{name}</span> <Part value={field} />
          </span>
        ))}
      </>
    );
  }
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  if (text === '') return <span class="faint">empty string</span>;
  if (text.length <= TEXT_MAX) return <>{text}</>;
  return (
    <details>
      <summary>
        {text.slice(0, 60)} … {text.slice(-60)}
      </summary>
      {text}
    </details>
  );
}

function isObject(value: Json): value is { readonly [name: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A configuration of the shards: the group of each shard. */
function isConfiguration(value: Json): boolean {
  return Array.isArray(field(value, 'shards')) && typeof field(value, 'groups') === 'object';
}

/** A cell for each shard, with its group. Shards of one group have one colour. */
function Configuration({ config }: { config: Json }) {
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
