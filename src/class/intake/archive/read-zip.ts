import { isUtf8 } from 'node:buffer';
import { crc32 } from 'node:zlib';
import { type Entry, getFileNameLowLevel, openPromise } from 'yauzl';
import type { ArchiveEntry, ArchiveReader } from './archive-entry.ts';

/** Of the upper half of an entry's external attributes, where the archive was made on Unix. */
const FILE_TYPE_MASK = 0o170000;
const UTF_8_FLAG = 0x800;
const UNIX_TIME_FIELD = 0x5455;

export const readZip: ArchiveReader = async (path, receive) => {
  const zip = await openPromise(path, { autoClose: false, decodeStrings: false, validateEntrySizes: true });
  try {
    let first: Entry | undefined;
    for await (const entry of zip.eachEntry()) {
      first ??= entry;
      const name = nameOf(entry);
      if (entry.isEncrypted()) throw new Error(`'${name}' is encrypted`);
      await receive({
        name,
        kind: kindOf(entry, name),
        sizeBytes: entry.uncompressedSize,
        content: async function* () {
          let sum = 0;
          for await (const chunk of await zip.openReadStreamPromise(entry)) {
            sum = crc32(chunk as Buffer, sum);
            yield chunk as Buffer;
          }
          if (sum !== entry.crc32) throw new Error(`the content of '${name}' is damaged`);
        },
      });
    }
    // The usual field for the time has no zone.
    const hasTime = first?.extraFields.some(({ id }) => id === UNIX_TIME_FIELD);
    return { comment: String(zip.comment), timeMs: hasTime ? first?.getLastModDate().getTime() : undefined };
  } finally {
    zip.close();
  }
};

/** Backslashes, which Windows PowerShell writes, become slashes. macOS writes UTF-8 without saying so. */
function nameOf({ fileNameRaw, generalPurposeBitFlag, extraFields }: Entry): string {
  const flags = generalPurposeBitFlag | (isUtf8(fileNameRaw) ? UTF_8_FLAG : 0);
  return getFileNameLowLevel(flags, fileNameRaw, extraFields, false);
}

function kindOf({ externalFileAttributes }: Entry, fileName: string): ArchiveEntry['kind'] {
  switch ((externalFileAttributes >>> 16) & FILE_TYPE_MASK) {
    case 0: // made elsewhere than on Unix
    case 0o100000:
      return fileName.endsWith('/') ? 'folder' : 'file';
    case 0o040000:
      return 'folder';
    case 0o120000:
      return 'link';
    default:
      return 'device';
  }
}
