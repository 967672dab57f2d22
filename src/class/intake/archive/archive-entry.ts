/** One entry of an archive, before anything of it is believed. */
export interface ArchiveEntry {
  /** As the archive spells it. */
  name: string;
  kind: 'file' | 'folder' | 'link' | 'device';
  /** For a tar's second name of a file: its first name. */
  sameAs?: string | undefined;
  /** The size according to the archive. The content may be longer or shorter. */
  sizeBytes: number;
  /** To be read to its end before the next entry. */
  content(): AsyncIterable<Uint8Array>;
}

/** An entry that is refused, in words that follow its name. */
export class EntryRefused extends Error {
  override name = 'EntryRefused';
}

/** The same for an entry that makes the archive too large. */
export class OverLimit extends EntryRefused {}

/** An archive that is too large as a whole, also with the entries that are not unpacked. */
export class TooLarge extends Error {}

/** `git archive` writes the commit's hash as the comment, and gives every entry the commit's date. */
export interface ArchiveLabel {
  comment: string;
  /** The time of the first entry. */
  timeMs: number | undefined;
}

/**
 * Hands the entries of an archive to `receive`, one after the other, in the order of the archive.
 *
 * @throws whatever `receive` throws, and an Error for a file that is no archive of this form or is damaged.
 */
export type ArchiveReader = (
  path: string,
  receive: (entry: ArchiveEntry) => Promise<void>,
  limits: { totalBytes: number; files: number },
) => Promise<ArchiveLabel>;
