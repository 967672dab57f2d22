/** The title to show beside a test's id. It is empty for a handout's own test, whose id already ends in its title. */
export function shownTitle(id: string, title: string): string {
  return id.endsWith(`/${title}`) ? '' : title;
}
