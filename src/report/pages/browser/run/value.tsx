import type { Json } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import { ownersIn, Shards } from './shards.tsx';

/** Longer texts, and lists with more items, are folded. Nothing is cut off. */
const TEXT_MAX = 220;
const ITEMS_MAX = 4;
/** A list of texts stands in a row if it is at most this long. */
const ROW_MAX = 40;

/** JSON for people: a line for each field, numbers and short texts in a row, and other lists one item below the other. */
export function Value({ value }: { value: Json }) {
  if (!isObject(value)) {
    return (
      <div class="value">
        <Part value={value} />
      </div>
    );
  }
  return (
    <dl class="value">
      {Object.keys(value).map((name) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <Field of={value} name={name} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Field({ of, name }: { of: { readonly [name: string]: Json }; name: string }) {
  const value = of[name] ?? null;
  const owners = ownersIn(of);
  return owners !== undefined && owners === value ? <Shards owners={owners} /> : <Part value={value} />;
}

function Part({ value }: { value: Json }) {
  if (Array.isArray(value)) {
    if (value.length === 0) return <span class="faint">empty</span>;
    if (value.every((item) => typeof item === 'number')) return <Part value={value.join(', ')} />;
    const row = value.every((item) => typeof item !== 'object') && value.map((item) => JSON.stringify(item)).join(', ');
    if (row && row.length <= ROW_MAX) return <>{row}</>;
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
        {Object.keys(value).map((name) => (
          <span key={name} class="field">
            <span class="faint">{name}</span> <Field of={value} name={name} />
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
