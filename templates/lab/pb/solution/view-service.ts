import type { View, ViewService } from 'labs/pb';
import { DEAD_MS, NO_VIEW } from './common.ts';

export function makeViewService(): ViewService {
  let view = NO_VIEW;
  let isAcknowledged = false;
  const lastPingMs = new Map<string, number>();

  function isAlive(server: string | null): server is string {
    return server !== null && performance.now() - (lastPingMs.get(server) ?? -Infinity) < DEAD_MS;
  }

  /** Starts a view with this primary, and with any other live server as its backup. */
  function startView(primary: string): void {
    const backup = [...lastPingMs.keys()].find((server) => server !== primary && isAlive(server)) ?? null;
    if (primary === view.primary && backup === view.backup) return;
    view = { number: view.number + 1, primary, backup };
    isAcknowledged = false;
  }

  // Every new view has a live primary, which pings. So no timer is needed.
  function ping(server: string, acknowledged: number): View {
    lastPingMs.set(server, performance.now());
    if (server === view.primary && acknowledged === view.number) isAcknowledged = true;

    if (view.primary === null) startView(server);
    else if (isAlive(view.primary)) {
      if (!isAlive(view.backup)) startView(view.primary);
    } else if (isAcknowledged && server === view.backup) startView(server);
    return view;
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
