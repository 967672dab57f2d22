import { createHash } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import type { Files } from '../../../hand-ins.ts';

/** Path in `.git` → content, for all commits so far. */
const OBJECTS: Record<string, Buffer> = {};

function stored(type: string, content: string): string {
  const object = `${type} ${content.length}\0${content}`;
  const hash = createHash('sha1').update(object).digest('hex');
  OBJECTS[`objects/${hash.slice(0, 2)}/${hash.slice(2)}`] = deflateSync(object);
  return hash;
}

/** A commit without files. So it has the same code as its parent. */
export function dated(date: string, parent?: string): string {
  const header = `tree ${stored('tree', '')}\n${parent ? `parent ${parent}\n` : ''}`;
  return stored('commit', `${header}committer test <test> ${Date.parse(date) / 1_000} +0000\n`);
}

/** A clone whose code earns all 4 points, unless it is given. */
export function clone(hash: string, name = 'ds-lab-ann', code = `good ${hash}`): Files {
  return {
    [`${name}/raft.ts`]: code,
    [`${name}/.git/HEAD`]: hash || 'ref: refs/heads/main',
    ...Object.fromEntries(Object.entries(OBJECTS).map(([path, content]) => [`${name}/.git/${path}`, content])),
  };
}
