import type { Env, Server } from 'labs/pb';
import { newName } from './common.ts';

export function makeServer(env: Env): Server {
  const name = newName(env);
  // Ping env.peers.viewService[0] every PING_MS, with setInterval.
  return {
    // Add handlers for the clerks' requests, and for those of the primary.
    rpc: {},
  };
}
