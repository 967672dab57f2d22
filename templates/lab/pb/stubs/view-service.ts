import type { View, ViewService } from 'labs/pb';
import { NO_VIEW } from './common.ts';

export function makeViewService(): ViewService {
  const view = NO_VIEW;

  function ping(server: string, acknowledged: number): View {
    // performance.now() tells the time.
    throw new Error('not implemented');
  }

  return {
    ping,
    state: () => view,
    rpc: {
      Ping: (args: { server: string; acknowledged: number }) => ping(args.server, args.acknowledged),
      GetView: () => view,
    },
  };
}
