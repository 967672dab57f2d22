import { Log } from '../../reference/second-raft/log.ts';
import type { Entry, Reply } from '../../reference/second-raft/messages.ts';
import { restartElectionClock } from '../../reference/second-raft/roles.ts';
import { encodeState, restoreState } from '../../reference/second-raft/saved.ts';
import { newServer, type Server } from '../../reference/second-raft/server.ts';
import { type Input, step } from '../../reference/second-raft/step.ts';
import type { ApplyMsg } from '../../src/sdk/raft.ts';
import { type Message, Network } from './network.ts';
import { Safety } from './safety.ts';

/** One machine of the group: its disk survives crashes, the server and the service on it do not. */
export interface Machine {
  id: number;
  name: string;
  server: Server | null;
  /** The commands that the service has applied, from the first one on. Its snapshot is this list. */
  applied: unknown[];
  disk: { state: string; snapshot: string };
}

/** A group of second Rafts. Nothing happens by itself: no clock runs, and messages wait until somebody delivers them. */
export class Group {
  readonly machines: Machine[];
  readonly network: Network;
  private readonly safety = new Safety();

  constructor(names: readonly string[]) {
    this.network = new Network(names);
    this.machines = names.map((name, id) => ({
      id,
      name,
      server: null,
      applied: [],
      disk: { state: '', snapshot: '' },
    }));
    for (const machine of this.machines) this.boot(machine);
  }

  boot(machine: Machine): void {
    const { disk, id } = machine;
    const server = newServer({ id, size: this.machines.length, seed: id });
    restoreState(server, disk.state, disk.snapshot);
    restartElectionClock(server);
    machine.server = server;
    machine.applied = disk.snapshot === '' ? [] : JSON.parse(disk.snapshot);
  }

  /** Boots a server that finds this term and these entries on its disk. */
  bootWith(machine: Machine, currentTerm: number, entries: Entry[]): void {
    const before = { ...newServer({ id: machine.id, size: 1, seed: 0 }), currentTerm, log: new Log(0, 0, entries) };
    machine.disk = { state: encodeState(before), snapshot: '' };
    this.boot(machine);
  }

  machine(name: string): Machine {
    const machine = this.machines.find((other) => other.name === name);
    if (machine === undefined) throw new Error(`no server is called '${name}'`);
    return machine;
  }

  /** Lets the clock jump to the end of the election timeout: the ticks before would at most repeat a candidate's requests. */
  timeOut(machine: Machine): void {
    const { server, name } = machine;
    if (server?.role === 'leader') throw new Error(`${name} leads: it has no election timeout`);
    if (server !== null) server.idleTicks = server.electionTicks - 1;
    this.feed(machine, { type: 'tick' });
  }

  /** The service makes a snapshot of the commands up to `index`. */
  takeSnapshot(machine: Machine, index: number): void {
    this.feed(machine, { type: 'compact', index, snapshot: JSON.stringify(machine.applied.slice(0, index)) });
  }

  crash(machine: Machine): void {
    machine.server = null;
    machine.applied = [];
  }

  /** Lets the server take a step, and carries out what the step asks for. Returns the reply to a request. */
  feed(machine: Machine, input: Input): Reply | null {
    const { server, disk } = machine;
    if (server === null) throw new Error(`${machine.name} is down`);
    const output = step(server, input);
    if (output.saveSnapshot !== null) disk.snapshot = output.saveSnapshot;
    if (output.saveSnapshot !== null || output.saveState) disk.state = encodeState(server);
    for (const { to, request } of output.sends) this.network.send({ from: machine.id, to, request, asker: server });
    for (const delivery of output.deliveries) apply(machine, delivery);
    this.safety.check(machine.name, server, machine.applied);
    return output.reply;
  }

  /** Takes a message off the network and hands it to its receiver. Returns false if nobody is there to take it. */
  deliver(message: Message): boolean {
    this.network.take(message);
    const { from, to, request, reply, asker } = message;
    const receiver = this.machines[to]!;
    if (reply !== undefined) {
      if (receiver.server !== asker) return false;
      this.feed(receiver, { type: 'reply', from, request, reply });
      return true;
    }
    if (receiver.server === null) {
      this.tellLost(message);
      return false;
    }
    const answer = this.feed(receiver, { type: 'request', request });
    if (answer !== null) this.network.send({ from: to, to: from, request, reply: answer, asker });
    return true;
  }

  /** Takes a message off the network for good. */
  lose(message: Message): void {
    this.network.take(message);
    this.tellLost(message);
  }

  /** An RPC without a reply ends, too: its sender gets `undefined`. */
  private tellLost({ from, to, request, reply, asker }: Message): void {
    const [sender, peer] = reply === undefined ? [from, to] : [to, from];
    const machine = this.machines[sender]!;
    if (machine.server === asker) this.feed(machine, { type: 'reply', from: peer, request, reply: undefined });
  }
}

function apply(machine: Machine, delivery: ApplyMsg): void {
  if (delivery.snapshotValid) {
    machine.applied = JSON.parse(delivery.snapshot);
    return;
  }
  machine.applied.push(delivery.command);
  const index = machine.applied.length;
  if (index !== delivery.commandIndex) {
    throw new Error(`${machine.name} applied command ${index} under the index ${delivery.commandIndex}`);
  }
}
