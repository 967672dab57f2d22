export type Fields = Readonly<Record<string, unknown>>;

/** Limit of the texts that are remembered together. */
const CHARS_MAX = 2_000_000;

const parsed = new Map<string, Fields | null>();
let chars = 0;

/**
 * The fields of a request or a reply; undefined unless the text is a JSON object. All observers share the result, so a
 * message is parsed once, and so is a heartbeat that repeats.
 */
export function parseMessage(text: string): Fields | undefined {
  let fields = parsed.get(text);
  if (fields === undefined) {
    fields = parse(text);
    chars += text.length;
    if (chars > CHARS_MAX) {
      parsed.clear();
      chars = text.length;
    }
    // A part of another string would keep all of that one.
    parsed.set(` ${text}`.slice(1), fields);
  }
  return fields ?? undefined;
}

function parse(text: string): Fields | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && !Array.isArray(value) ? (value as Fields | null) : null;
  } catch {
    return null;
  }
}

/** NaN unless the field holds a whole number, so that no comparison with it holds. */
export function numberAt(fields: unknown, name: string | undefined): number {
  const value = name === undefined ? undefined : (fields as Fields | null | undefined)?.[name];
  return Number.isSafeInteger(value) ? (value as number) : Number.NaN;
}
