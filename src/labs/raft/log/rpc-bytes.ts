import { defineRaftTest } from '../define-raft-test.ts';
import { messageEconomy } from '../properties.ts';

const COMMANDS = 10;
const COMMAND_BYTES = 5_000;
/** Each command may travel to each server once, and everything else may take as much again (as in Go). */
const LIMIT_BYTES = 3 * COMMANDS * COMMAND_BYTES + 50_000;

export const rpcBytes = defineRaftTest({
  name: 'raft/log/rpc-bytes',
  title: 'RPC byte count: each command is sent to each follower only about once',
  property: messageEconomy,
  servers: 3,
  minimum: { commits: COMMANDS + 1 },
  async run({ cluster }) {
    await cluster.agree({ command: 'warm-up', retry: false });
    const before = cluster.world.network.counters.bytes;
    for (let index = 2; index < 2 + COMMANDS; index++) {
      const letter = String.fromCharCode('a'.charCodeAt(0) + cluster.random.int(0, 25));
      const command = letter.repeat(COMMAND_BYTES - 2) + index;
      cluster.expectIndex(await cluster.agree({ command, retry: false }), index);
    }
    const bytes = cluster.world.network.counters.bytes - before;
    if (bytes > LIMIT_BYTES) {
      cluster.fail(messageEconomy, {
        message: 'the servers sent too many bytes',
        expected: `at most ${LIMIT_BYTES} bytes for ${COMMANDS} commands of ${COMMAND_BYTES} bytes on 3 servers`,
        actual: `${bytes} bytes: each command crossed the network about ${(bytes / (COMMANDS * COMMAND_BYTES)).toFixed(1)} times`,
      });
    }
  },
});
