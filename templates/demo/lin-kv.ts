// A key/value store with a fixed primary, in Maelstrom's protocol. The primary executes every request, and sends its
// writes to the backups. It is linearizable, but tolerates no fault: no backup ever takes over.
import { createInterface } from 'node:readline';

/** A client's read, write or compare-and-set (`cas`). */
interface Operation {
  type: string;
  msg_id: number;
  key: number;
  value?: number;
  from?: number;
  to?: number;
}

const store = new Map<number, number | undefined>();
let self = '';
let primary = '';
let backups: string[] = [];

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  switch (body.type) {
    case 'init':
      self = body.node_id;
      [primary, ...backups] = body.node_ids;
      return reply(src, body, { type: 'init_ok' });
    case 'replicate':
      return store.set(body.key, body.value);
    case 'forward':
      return send(src, { type: 'result', client: body.client, request: body.request, result: execute(body.request) });
    case 'result':
      return reply(body.client, body.request, body.result);
    default:
      return serve(src, body);
  }
});

function serve(client: string, request: Operation): void {
  if (self === primary) {
    reply(client, request, execute(request));
  } else {
    send(primary, { type: 'forward', client, request });
  }
}

function execute({ type, key, value, from, to }: Operation): object {
  if (type !== 'write' && !store.has(key)) return { type: 'error', code: 20, text: 'no such key' };
  if (type === 'read') return { type: 'read_ok', value: store.get(key) };
  if (type === 'cas' && store.get(key) !== from) return { type: 'error', code: 22, text: 'another value' };
  store.set(key, type === 'cas' ? to : value);
  for (const backup of backups) send(backup, { type: 'replicate', key, value: store.get(key) });
  return { type: `${type}_ok` };
}

function reply(client: string, request: Operation, body: object): void {
  send(client, { ...body, in_reply_to: request.msg_id });
}

function send(dest: string, body: object): void {
  console.log(JSON.stringify({ src: self, dest, body }));
}
