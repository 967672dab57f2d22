/** The probes that a build puts into a source file. Nothing on disk changes. */
export interface ProbedFile {
  /** The file's text. The file is known by this, because a build may read a copy. */
  source: string;
  /** In the order of their offsets in the text. */
  insertions: readonly Insertion[];
}

export interface Insertion {
  at: number;
  text: string;
}

/** A file's text with its insertions, or with a mark for each; undefined for a file without any. */
export function withProbes(
  source: string,
  probed: readonly ProbedFile[],
  mark: (text: string) => string = (text) => text,
): string | undefined {
  return probed
    .find((file) => file.source === source)
    ?.insertions.reduceRight((all, { at, text }) => all.slice(0, at) + mark(text) + all.slice(at), source);
}
