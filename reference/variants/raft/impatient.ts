import type { Variant } from '../../../src/round/selfcheck/variant.ts';

export const impatient: Variant = {
  id: 'impatient',
  habits: ['Calls are given up after 50 ms.'],
  lab: 'raft',
  patches: [
    {
      file: 'raft/server.ts',
      find: '    this.peers = env.peers;',
      replace: `    this.peers = env.peers.map((peer) => ({
      call: <Reply>(method: string, args: unknown) => new Promise<Reply | undefined>((resolve) => {
        const limit = setTimeout(() => resolve(undefined), 50);
        void peer.call<Reply>(method, args).then(resolve).then(() => clearTimeout(limit));
      }),
    }));`,
    },
  ],
};
