type Options = ConstructorParameters<typeof TextDecoder>[1];

/**
 * The decoder for a file that begins with these bytes. It drops the byte order mark. Text is in UTF-8, unless that mark
 * says UTF-16, which Windows PowerShell and Excel write. No other encoding is guessed: a few names fit many of them.
 */
export function decoderFor([first, second]: Uint8Array, options?: Options): InstanceType<typeof TextDecoder> {
  const marks: Record<string, string> = { '255 254': 'utf-16le', '254 255': 'utf-16be' };
  return new TextDecoder(marks[`${first} ${second}`], options);
}

export function decodeText(bytes: Uint8Array, options?: Options): string {
  return decoderFor(bytes, options).decode(bytes);
}

/** For bytes that need not be text, such as a file's name or a string of Go. Unless they are UTF-8, each is one character, so none is lost. */
export function textOrBytes(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  }
}
