/** Paxos: agreement on one value, and a replicated log (reference/systems/paxos/README.md). */
import type { NodeRuntime, Program } from 'labs/runtime';
import { Replica, type ReplicaOptions } from './paxos/replica.ts';
import { acceptorProgram, proposerProgram } from './paxos/single-decree.ts';
import { GroupClient } from './shared/group-client.ts';
import { requestsOf } from './shared/register-machine.ts';

export const programs = {
  acceptor: acceptorProgram,
  proposer: proposerProgram,
  replica: (runtime: NodeRuntime<ReplicaOptions>): Program => new Replica(runtime),
  client(runtime: NodeRuntime<ReplicaOptions>): Program {
    const group = new GroupClient(runtime, runtime.options.replicas);
    return { onRpc() {}, onCall: requestsOf(runtime.options.me, (command) => group.call('Submit', command)) };
  },
};
