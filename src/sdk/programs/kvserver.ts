/** The programs of the services that run above the submission's own Raft. */

import type { KVServerEnv, MakeKVServer } from '../kvraft.ts';
import type { Raft } from '../raft.ts';
import type { RpcHandlers } from '../rpc.ts';
import type { NodeRuntime, Program, ProgramFactory } from '../runtime.ts';
import type { MakeShardCtrler } from '../shardctrler.ts';
import type { MakeShardKV } from '../shardkv.ts';
import type { MakeShardGrp } from '../shardkv1.ts';
import { observeRaftIn } from './observe-raft.ts';
import { endMaker, handleRpc, makePeers, type ServerDirectory } from './peers.ts';
import { RoleWatch } from './role-watch.ts';

export interface ShardCtrlerOptions {
  /** Node ids of the server's own group, in the order of their `me`. */
  servers: readonly number[];
  me: number;
}

export interface KVServerOptions extends ShardCtrlerOptions {
  maxRaftState: number;
}

export interface ShardGrpOptions extends KVServerOptions {
  gid: number;
}

export interface ShardKVOptions extends ShardGrpOptions {
  /** Node ids of the controller's servers. */
  ctrlers: readonly number[];
  /** The servers of all groups. */
  directory: ServerDirectory;
}

interface Service<Options, Server> {
  /** The beginning of the error for a server without a Raft. */
  demand: string;
  make(env: Omit<KVServerEnv, 'maxRaftState'>, runtime: NodeRuntime<Options>): Server;
  /** By the prefixes of their RPCs, in the order in which an RPC without one looks for its handler. */
  handlers(server: Server): Record<string, RpcHandlers>;
  /** Handles the calls of the harness, except `getState`. */
  onCall?(server: Server, method: string, args: readonly unknown[]): unknown;
}

export function serviceProgram<Options extends ShardCtrlerOptions, Server extends { raft: Raft }>(
  service: Service<Options, Server>,
): ProgramFactory {
  const { demand, make, handlers, onCall } = service;
  return (runtime: NodeRuntime<Options>): Program => {
    const { servers, me } = runtime.options;
    observeRaftIn(runtime);
    const server = make({ servers: makePeers(runtime, servers), me, persister: runtime.persister }, runtime);
    if (typeof server?.raft?.getState !== 'function')
      throw new TypeError(`${demand}, where raft is what makeRaft returned`);
    const watch = new RoleWatch(server.raft, runtime);
    return {
      onRpc: (method, args) => handleRpc(handlers(server), method, args),
      onCall: (method, args) => (method === 'getState' ? server.raft.getState() : onCall?.(server, method, args)),
      afterStep: () => watch.sample(),
    };
  };
}

export function kvServerProgram(exports: { makeKVServer: MakeKVServer }): ProgramFactory {
  return serviceProgram({
    demand: 'makeKVServer must return { rpc, raft, kill }',
    make: (env, { options: { maxRaftState } }: NodeRuntime<KVServerOptions>) =>
      exports.makeKVServer({ ...env, maxRaftState }),
    handlers: ({ rpc, raft }) => ({ KVServer: rpc, Raft: raft.rpc }),
  });
}

export function shardGrpProgram(exports: { makeShardGrp: MakeShardGrp }): ProgramFactory {
  return serviceProgram({
    demand: 'makeShardGrp must return { rpc, raft, kill }',
    make: (env, { options: { maxRaftState, gid } }: NodeRuntime<ShardGrpOptions>) =>
      exports.makeShardGrp({ ...env, maxRaftState, gid }),
    handlers: ({ rpc, raft }) => ({ KVServer: rpc, Raft: raft.rpc }),
  });
}

export function shardCtrlerProgram(exports: { makeShardCtrler: MakeShardCtrler }): ProgramFactory {
  return serviceProgram({
    demand: 'makeShardCtrler must return { rpc, raft, kill }',
    make: (env) => exports.makeShardCtrler(env),
    handlers: ({ rpc, raft }) => ({ Raft: raft.rpc, ShardCtrler: rpc }),
  });
}

export function shardKVProgram(exports: { makeShardKV: MakeShardKV }): ProgramFactory {
  return serviceProgram({
    demand: 'makeShardKV must return { rpc, raft, kill }',
    make(env, runtime: NodeRuntime<ShardKVOptions>) {
      const { maxRaftState, gid, ctrlers, directory } = runtime.options;
      const others = { ctrlers: makePeers(runtime, ctrlers), makeEnd: endMaker(runtime, directory) };
      return exports.makeShardKV({ ...env, maxRaftState, gid, ...others });
    },
    handlers: ({ rpc, raft }) => ({ ShardKV: rpc, Raft: raft.rpc }),
  });
}
