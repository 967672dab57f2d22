/** Strings → UTF-8. */
export class TextEncoder {
  readonly encoding = 'utf-8';

  encode(text: unknown = ''): Uint8Array {
    const string = `${text}`;
    // Most text is ASCII, and needs no more than a copy.
    return bytesOf(string) ?? (bytesOf(unescape(encodeURIComponent(string.toWellFormed())), 0xff) as Uint8Array);
  }

  /** Writes as many whole characters as fit. `read` counts UTF-16 units, `written` bytes. */
  encodeInto(text: string, destination: Uint8Array): { read: number; written: number } {
    const all = this.encode(text);
    if (all.length <= destination.length) {
      destination.set(all);
      return { read: text.length, written: all.length };
    }
    let read = 0;
    let written = 0;
    for (const character of text) {
      const bytes = this.encode(character);
      if (written + bytes.length > destination.length) break;
      destination.set(bytes, written);
      written += bytes.length;
      read += character.length;
    }
    return { read, written };
  }
}

/** A byte for each character; undefined when one is above the largest. */
function bytesOf(text: string, largest = 0x7f): Uint8Array | undefined {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit > largest) return undefined;
    bytes[i] = unit;
  }
  return bytes;
}
