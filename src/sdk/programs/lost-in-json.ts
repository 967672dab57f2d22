const tagOf = Object.prototype.toString;

/** Kinds of objects that JSON turns into empty ones. */
const EMPTIED = ['Map', 'Set', 'WeakMap', 'WeakSet', 'Promise'];

/** The first part of a value that JSON would change, in words. @param mindsNull false to let `NaN` and `undefined` become null. */
export function lostInJson(value: unknown, mindsNull: boolean, path: string = ''): string | undefined {
  const place = path === '' ? 'the whole value' : path.slice(1);
  if (typeof value === 'number') {
    return Number.isFinite(value) || !mindsNull ? undefined : `${place} is ${value}, which would arrive as null`;
  }
  if (typeof value !== 'object' || value === null || typeof (value as { toJSON?: unknown }).toJSON === 'function') {
    return undefined;
  }
  const kind = tagOf.call(value).slice('[object '.length, -1);
  if (EMPTIED.includes(kind)) {
    const instead = kind === 'Promise' ? 'await it first' : 'send an array or a plain object';
    return `${place} is a ${kind}, which would arrive as {}: ${instead}`;
  }
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) {
      if (value[i] === undefined && mindsNull) return `${place}[${i}] is undefined, which would arrive as null`;
      const lost = lostInJson(value[i], mindsNull, `${path || '.'}[${i}]`);
      if (lost !== undefined) return lost;
    }
    return undefined;
  }
  for (const name of Object.keys(value)) {
    const lost = lostInJson((value as Record<string, unknown>)[name], mindsNull, `${path}.${name}`);
    if (lost !== undefined) return lost;
  }
  return undefined;
}
