import type { NodeRuntime, Program } from 'labs/runtime';
import { within } from '../shared/within.ts';

const PATIENCE_MS = 1_000;

export interface ClientOptions {
  id: string;
  /** Name → node. */
  servers: Readonly<Record<string, number>>;
}

/**
 * A client of the key/value service that leaves the choice of the server and every retry to the script:
 * `put('S1', 'x', '1')`, `get('S2', 'x')`, `resend('S3')`.
 */
export function directedClient(runtime: NodeRuntime<ClientOptions>): Program {
  const { id: clientId, servers } = runtime.options;
  let request = { clientId, seq: 0, op: 'get', key: '', value: '' };
  return {
    onRpc: () => null,
    async onCall(op, args) {
      const [server = '', key = '', value = ''] = args as readonly string[];
      if (op !== 'resend') request = { clientId, seq: request.seq + 1, op, key, value };
      const call = runtime.rpc(servers[server] as number, request.op === 'get' ? 'Get' : 'PutAppend', request);
      const reply = await within<{ err: string; value?: string }>(PATIENCE_MS, call);
      if (reply?.err === 'OK') return reply.value ?? 'ok';
      return reply === undefined ? 'no answer' : 'not the leader';
    },
  };
}
