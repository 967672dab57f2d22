import type { Func } from './syntax.ts';

/** The packages that the course supplies whole. */
const LIBRARY = /(^|[/\\])(labgob|labrpc|shardcfg)[/\\][^/\\]+\.go$/;
const MAPREDUCE = /(^|[/\\])mr[/\\][^/\\]+\.go$/;

/** Tells whether the course has written a function in the student's folder. MapReduce's `call` sends every RPC. */
export function isHandouts({ name, file }: Pick<Func, 'name' | 'file'>): boolean {
  return LIBRARY.test(file) || (name === 'call' && MAPREDUCE.test(file));
}
