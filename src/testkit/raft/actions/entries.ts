// The ways in which actions name the entries of a log.

export interface Entry {
  index: number;
  term: number;
}

export function showEntry({ index, term }: Entry): string {
  return `index ${index} of term ${term}`;
}

/** An entry as a request names it: with the program's own fields, and its own way to count. */
export interface NamedPlace extends Entry {
  indexField: string | undefined;
  termField: string | undefined;
}

/** `prevLogIndex 7 and prevLogTerm 2` */
export function showPlace({ indexField, index, termField, term }: NamedPlace): string {
  return `${indexField} ${index} and ${termField} ${term}`;
}
