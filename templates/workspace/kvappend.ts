import type { Clerk, ClerkEnv, KVServer } from 'labs/kvappend';

// One key/value server. Read instructions/kvappend.md first.
// The memory tests measure what your Maps and Sets hold.

interface WriteArgs {
  key: string;
  value: string;
}

export function makeKVServer(): KVServer {
  return {
    rpc: {
      Get: (args: { key: string }) => ({ value: '' }),
      Put: (args: WriteArgs) => ({}),
      Append: (args: WriteArgs) => ({ old: '' }),
    },
  };
}

export function makeClerk(env: ClerkEnv): Clerk {
  return {
    async get(key) {
      // env.server.call('Get', args) resolves to undefined when there is no reply: retry.
      throw new Error('not implemented');
    },
    async put(key, value) {
      throw new Error('not implemented');
    },
    async append(key, value) {
      throw new Error('not implemented');
    },
  };
}
