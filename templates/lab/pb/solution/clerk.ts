import type { Clerk, Env, View } from 'labs/pb';
import { call, NO_VIEW, PING_MS, peerOf, sleep } from './common.ts';
import type { ExecuteReply } from './server.ts';
import type { Operation } from './store.ts';

export function makeClerk(env: Env): Clerk {
  let view = NO_VIEW;
  let sequence = 0;

  async function execute(method: Operation['method'], key: string, value = ''): Promise<string> {
    const operation: Operation = { clerk: env.me, sequence: ++sequence, method, key, value };
    for (;;) {
      const reply = view.primary && (await call<ExecuteReply>(peerOf(env, view.primary), 'Execute', operation));
      if (reply) return reply.value;
      const known = view.number;
      view = (await call<View>(env.peers.viewService[0], 'GetView', {})) ?? view;
      if (view.number === known) await sleep(PING_MS);
    }
  }

  return {
    get: (key) => execute('get', key),
    async put(key, value) {
      await execute('put', key, value);
    },
    async append(key, value) {
      await execute('append', key, value);
    },
  };
}
