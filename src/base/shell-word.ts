/** A text as one word of a command that people paste into their shell. */
export function shellWord(text: string): string {
  // A tilde stands for a home folder only at the beginning of a word or of a value.
  if (/^[\w./=@~,-]+$/.test(text) && !/(^|=)~/.test(text)) return text;
  // cmd.exe knows no single quotes, and no path of Windows has a double one.
  return process.platform === 'win32' ? `"${text}"` : `'${text.replaceAll("'", "'\\''")}'`;
}
