const SYMBOLIC = 3;

/**
 * The references in a reftable, each with the text that its own file would have. That of a deleted one is empty.
 *
 * @throws Error if the table is damaged.
 * @see https://git-scm.com/docs/reftable
 */
export function readReftable(table: Buffer): Map<string, string> {
  const isVersion1 = table.readUInt8(4) === 1;
  const hashBytes = !isVersion1 && table.toString('latin1', 24, 28) === 's256' ? 32 : 20;
  const refs = new Map<string, string>();
  let at = isVersion1 ? 24 : 28;
  const take = (bytes: number): Buffer => {
    at += bytes;
    return table.subarray(at - bytes, at);
  };
  const number = (): number => {
    let value = -1;
    for (let byte = 128; byte & 128;) {
      byte = table.readUInt8(at++);
      value = (value + 1) * 128 + (byte & 127);
    }
    return value;
  };
  // The first block includes the file's header. Each ends with offsets for a binary search, and their number.
  for (let start = 0; table[at] === 'r'.charCodeAt(0); start = at) {
    const end = start + take(4).readUIntBE(1, 3);
    const recordsEnd = end - 2 - 3 * table.readUInt16BE(end - 2);
    if (recordsEnd <= at) throw new Error('a block of references is empty');
    for (let name = Buffer.alloc(0); at < recordsEnd;) {
      const shared = name.subarray(0, number());
      const lengthAndKind = number();
      const kind = lengthAndKind % 8;
      name = Buffer.concat([shared, take(Math.floor(lengthAndKind / 8))]);
      // The number of the update.
      number();
      // A tag has two hashes.
      const value = take(kind === SYMBOLIC ? number() : kind * hashBytes);
      refs.set(name.toString(), kind === SYMBOLIC ? `ref: ${value}` : value.toString('hex', 0, hashBytes));
    }
    at = end;
    while (table[at] === 0) at++;
  }
  return refs;
}
