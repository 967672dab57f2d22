import type { ComparedSystem } from '../comparison.ts';

type Named = Pick<ComparedSystem, 'id' | 'title' | 'isOwn'>;

/** A title has a name, and may go on with an explanation. */
const EXPLANATION = /(: |, | \().*/;

/** A system's name everywhere on a page: its title without the explanation. Rows that share such a name have their ids. */
export function nameAmong(systems: readonly Named[], { id, title }: Named): string {
  const name = title.replace(EXPLANATION, '');
  const isShared = systems.filter((each) => each.title.replace(EXPLANATION, '') === name).length > 1;
  return isShared ? id : name;
}

/** The same for a chart, which has no other way to mark the student's system. */
export function labelAmong(systems: readonly Named[], system: Named): string {
  return `${nameAmong(systems, system)}${system.isOwn ? ' (your code)' : ''}`;
}
