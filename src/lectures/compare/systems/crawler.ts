import type { LectureSystem } from '../system.ts';

/** Page → links. The number in front names the page's server. There are cycles, and a link to nowhere. */
const PAGES: Readonly<Record<string, readonly string[]>> = {
  '0/home': ['1/news', '1/docs', '0/about', '1/news'],
  '0/about': ['0/home', '1/people'],
  '1/news': ['0/home', '1/archive', '1/people'],
  '1/docs': ['0/home', '1/guide', '0/lost'],
  '1/people': ['0/home'],
  '1/archive': ['1/news'],
  '1/guide': ['1/docs'],
};

/** A crawler at the first site, and a web server at each of the others. */
export const crawler: LectureSystem = {
  id: 'crawler',
  title: 'a web crawler',
  programs: { module: 'crawler' },
  deploy(deployment) {
    const sites = deployment.sites.slice(1);
    const servers = sites.map((_, i) => deployment.add(`web server ${i}`, 'web', { pages: PAGES }, i + 1));
    const client = deployment.add('crawler', 'crawler', { servers: servers.map(({ id }) => id) });
    return { servers, clients: [client] };
  },
};
