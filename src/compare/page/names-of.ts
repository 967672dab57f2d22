import type { ComparedSystem } from '../comparison.ts';

/** The names of systems in a chart: their titles without the explanations. Rows that share such a name have their ids. */
export function namesOf(systems: readonly Pick<ComparedSystem, 'id' | 'title' | 'isOwn'>[]): string[] {
  const names = systems.map(({ title }) => title.replace(/(: |, | \().*/, ''));
  return systems.map(({ id, isOwn }, place) => {
    const isShared = names.filter((name) => name === names[place]).length > 1;
    return `${isShared ? id : names[place]}${isOwn ? ' (your code)' : ''}`;
  });
}
