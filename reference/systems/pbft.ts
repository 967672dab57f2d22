/** Practical Byzantine fault tolerance, with replicas that can be told to lie (reference/systems/pbft/README.md). */
import type { NodeRuntime, Program } from 'labs/runtime';
import { clientProgram } from './pbft/client.ts';
import type { GroupOptions } from './pbft/group.ts';
import { LIES, type Lie } from './pbft/lies.ts';
import { bodyOf, type Message, sign } from './pbft/messages.ts';
import { Replica, type Status } from './pbft/replica.ts';

function replicaProgram(runtime: NodeRuntime<GroupOptions>): Program {
  const { options } = runtime;
  let lies: readonly Lie[] = [];
  const replica = new Replica(runtime, (to, honest) => {
    let message = honest;
    for (const lie of honest.by === options.me ? lies : []) {
      const body = lie(bodyOf(message), to, options);
      if (body === undefined) return;
      message = sign(body, options.me);
    }
    void runtime.rpc(to, message.type, message);
  });
  const { log, machine } = replica;
  return {
    onRpc: (method, args, from) =>
      method === 'Status' ? replica.onStatus(from, args as Status) : replica.receive(args as Message),
    onCall(method, args) {
      if (method === 'lie') lies = args.map((name) => LIES[name as keyof typeof LIES]);
      if (method === 'accuse') replica.changeView(log.view + 1);
      return { view: log.view, executed: machine.executed, registers: Object.fromEntries(machine.state.registers) };
    },
    show: () => [
      `${log.isActive ? 'in' : 'asks for'} view ${log.view}`,
      `${machine.executed} executed`,
      ...machine.show(),
    ],
  };
}

export const programs = { replica: replicaProgram, client: clientProgram };
