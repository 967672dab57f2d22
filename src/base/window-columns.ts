/** The width of the terminal's window; undefined for a pipe, a file or an editor, whose lines may have any length. */
export function windowColumns(stream: NodeJS.WriteStream = process.stdout): number | undefined {
  // Editors run commands in a terminal, and read each line whole.
  if (process.env.LABS_NO_WRAP || process.env.INSIDE_EMACS?.includes('compile')) return undefined;
  // A terminal whose size nobody has set reports 0.
  return stream.isTTY ? stream.columns || 80 : undefined;
}
