import type { FileSystem } from '../mapreduce.ts';
import type { NodeRuntime } from '../runtime.ts';

/**
 * The shared directory as a submission sees it. A wrong file name is refused here, so that the stack shows the caller.
 */
export function sharedFileSystem(runtime: Pick<NodeRuntime, 'request'>): FileSystem {
  return {
    read: async (name) => (await runtime.request('read', [fileName(name)])) as string,
    async write(name, content) {
      if (typeof content !== 'string')
        throw new TypeError(`write needs the content as a string, not ${typeof content}`);
      await runtime.request('write', [fileName(name), content]);
    },
    async rename(from, to) {
      await runtime.request('rename', [fileName(from), fileName(to)]);
    },
    async remove(name) {
      await runtime.request('remove', [fileName(name)]);
    },
    list: async () => (await runtime.request('list', [])) as string[],
  };
}

const MAX_NAME_CHARS = 200;

function fileName(name: unknown): string {
  if (typeof name !== 'string') throw new TypeError(`a file name must be a string, not ${typeof name}`);
  if (name === '' || name === '.' || name === '..' || /[/\\\0]/.test(name) || name.length > MAX_NAME_CHARS) {
    throw new TypeError(`${JSON.stringify(name.slice(0, 80))} is not a plain file name: there are no subdirectories`);
  }
  return name;
}
