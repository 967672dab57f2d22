import { type Client, type Exchange, malformedReply, succeeded } from '../client.ts';
import { oneLog } from '../contract.ts';
import { RECOVERY_STEPS_MS, type Workload } from '../workload.ts';
import { KeyPool } from './key-pool.ts';
import { Logs, type Offsets, polledIn } from './logs.ts';

/** Share of the operations in which a client turns to other keys. */
const ASSIGN_SHARE = 1 / 8;
/** Keys in one of the final polls. */
const FINAL_KEYS = 8;

export const kafka: Workload = {
  property: oneLog,
  forms: {
    send: { offset: 'integer' },
    poll: { msgs: 'logs' },
    commit_offsets: {},
    list_committed_offsets: { offsets: 'offsets' },
  },
  begin(scene) {
    const { world, history, random, settings } = scene;
    const pool = new KeyPool(scene);
    const positions = new Map<Client, Offsets>();

    function assign(client: Client): Promise<Exchange> {
      const keys = [...new Set(Array.from({ length: random.pick([1, 1, 3]) }, () => String(pool.draw())))];
      const before = positions.get(client);
      positions.set(client, Object.fromEntries(keys.map((key) => [key, before?.[key] ?? 0])));
      return client.request({ type: 'list_committed_offsets', keys });
    }

    async function readToEnd(client: Client, keys: readonly string[]): Promise<void> {
      for (let at = 0; at < keys.length; at += FINAL_KEYS) {
        const position = Object.fromEntries(keys.slice(at, at + FINAL_KEYS).map((key) => [key, 0]));
        // A poll may return a single message.
        for (let left = FINAL_KEYS * settings.maxWritesPerKey; left > 0; left--) {
          if ((await poll(client, position)) === undefined) break;
        }
      }
    }

    return {
      async operate(client) {
        const position = positions.get(client);
        if (position === undefined || random.chance(ASSIGN_SHARE)) return assign(client);
        if (random.chance(0.5)) {
          const [key, msg] = pool.drawWrite();
          return client.request({ type: 'send', key: String(key), msg });
        }
        const offsets = await poll(client, position);
        return offsets && client.request({ type: 'commit_offsets', offsets });
      },
      judge: () => new Logs(history).expectOrder(),
      async finish(clients) {
        expectSomeOffsets(history);
        let keys = [...pool.written.keys()].map(String);
        for (const [step, pauseMs] of RECOVERY_STEPS_MS.entries()) {
          await world.sleep(pauseMs);
          await Promise.all(clients.map((client) => readToEnd(client, keys)));
          const logs = new Logs(history);
          logs.expectOrder();
          keys = logs.keysWithUnseen();
          if (keys.length === 0) return;
          if (step === RECOVERY_STEPS_MS.length - 1) logs.expectAllSeen();
        }
      },
    };
  },
};

/** Maelstrom takes null for an empty list, but not for an empty map: the request fails. One of each type must succeed. */
function expectSomeOffsets(history: readonly Exchange[]): void {
  const lists = succeeded(history, 'list_committed_offsets');
  const last = lists.at(-1);
  if (last === undefined || lists.some(({ reply }) => reply.offsets !== null)) return;
  throw malformedReply(last, {}, { flaw: 'always null', field: 'offsets' });
}

/** Polls, and moves the position behind the messages. Returns the last offset of each key; undefined: nothing came. */
async function poll(client: Client, position: Offsets): Promise<Offsets | undefined> {
  const exchange = await client.request({ type: 'poll', offsets: { ...position } });
  let last: Offsets | undefined;
  for (const { key, offset } of polledIn(exchange)) {
    last ??= {};
    last[key] = offset;
    position[key] = Math.max(position[key] ?? 0, offset + 1);
  }
  return last;
}
