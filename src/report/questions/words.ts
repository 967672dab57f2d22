/** A text in the form in which it is searched. Case and quotes do not matter, so JSON and the screen are alike. */
export function searchable(text: string): string {
  return text.toLowerCase().replaceAll(/["\\]/g, '').replaceAll(': ', ':');
}

/** The words of a search, which may be pasted from a screen: `Get {key: "a…z"}`. */
export function wordsIn(search: string): string[] {
  return searchable(search).match(/[^\s,(){}…]+/g) ?? [];
}

/** Makes a test for a {@link searchable} text that has all of some words. `shard:7` does not find `shard:70`. */
export function hasWords(words: readonly string[]): (text: string) => boolean {
  const patterns = words.map((word) => {
    const before = /^\d+$/.test(word) ? '(?<!\\d)' : '';
    const after = /(^|:)\d+$/.test(word) ? '(?!\\d)' : '';
    return new RegExp(before + word.replaceAll(/\W/g, '\\$&') + after);
  });
  return (text) => patterns.every((pattern) => pattern.test(text));
}
