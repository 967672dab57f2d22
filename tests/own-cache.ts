import { afterAll } from 'vitest';
import { folderWith } from './cli/labs.ts';
import { makeCacheHome } from './temporary-folder.ts';

/** Test files share their cache. A file that stores results in it, or that tests it, calls this first. */
export function useOwnCache(): void {
  const shared = process.env.XDG_CACHE_HOME;
  process.env.XDG_CACHE_HOME = makeCacheHome(folderWith({}), shared);
  afterAll(() => {
    process.env.XDG_CACHE_HOME = shared;
  });
}
