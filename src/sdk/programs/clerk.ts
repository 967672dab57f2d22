/** The programs that serve no RPCs. The harness asks each for one operation after the other. */

import type { ClerkEnv } from '../kvraft.ts';
import type * as kvsrv from '../kvsrv.ts';
import type { Lock, MakeLock } from '../lock.ts';
import type { NodeRuntime, Program, ProgramFactory } from '../runtime.ts';
import type { MakeShardCtrlerClerk } from '../shardctrler.ts';
import type { MakeShardKVClerk } from '../shardkv.ts';
import type { MakeShardClerk, MakeShardCtrler, ShardCtrlerEnv } from '../shardkv1.ts';
import { callMethod, endMaker, makePeer, makePeers, type ServerDirectory } from './peers.ts';

export interface ClerkOptions {
  /** Node ids of the servers, in an order that tells nothing. */
  servers: readonly number[];
}

export interface KvsrvClerkOptions {
  /** The server's node id. */
  server: number;
}

export interface ShardKVClerkOptions {
  /** Node ids of the controller's servers, in an order that tells nothing. */
  ctrlers: readonly number[];
  directory: ServerDirectory;
}

export interface ShardClientOptions {
  /** Node id of the server that keeps the configuration. */
  kvsrv: number;
  directory: ServerDirectory;
}

const CROWD_VALUE_CHARS = 1_000;

/** @param make returns the object whose methods the harness calls. */
export function client<Options>(make: (runtime: NodeRuntime<Options>) => object, name = 'clerk'): ProgramFactory {
  return (runtime: NodeRuntime<Options>): Program => {
    const made = make(runtime);
    return {
      onRpc(method) {
        throw new Error(`a clerk has no RPC method '${method}'`);
      },
      onCall: (method, args) => callMethod(name, made, method, args),
    };
  };
}

export function clerkProgram(exports: { makeClerk(env: ClerkEnv): object }): ProgramFactory {
  return client<ClerkOptions>((runtime) => exports.makeClerk({ servers: makePeers(runtime, runtime.options.servers) }));
}

export function kvsrvClerkProgram(exports: { makeClerk(env: kvsrv.ClerkEnv): object }): ProgramFactory {
  return client<KvsrvClerkOptions>((runtime) => exports.makeClerk(kvsrvEnv(runtime)));
}

/** A process with any number of clerks, each of which puts one value under the same key. */
export function kvsrvCrowdProgram(exports: { makeClerk: kvsrv.MakeClerk }): ProgramFactory {
  return client<KvsrvClerkOptions>((runtime) => ({
    /** @returns the number of puts that succeeded. */
    async put(clerks: number): Promise<number> {
      let version = 0;
      for (let i = 0; i < clerks; i++) {
        const clerk = exports.makeClerk(kvsrvEnv(runtime));
        if ((await clerk.put('k', String(i).padEnd(CROWD_VALUE_CHARS, '.'), version)) === 'OK') version++;
      }
      return version;
    },
  }));
}

/** A client that takes locks, each by its name. */
export function lockClientProgram(exports: { makeClerk: kvsrv.MakeClerk; makeLock: MakeLock }): ProgramFactory {
  return client<KvsrvClerkOptions>((runtime) => {
    const clerk = exports.makeClerk(kvsrvEnv(runtime));
    const locks = new Map<string, Lock>();
    const lockNamed = (name: string): Lock => {
      const lock = locks.get(name) ?? exports.makeLock({ clerk, name });
      locks.set(name, lock);
      return lock;
    };
    return {
      acquire: (name: string) => lockNamed(name).acquire(),
      release: (name: string) => lockNamed(name).release(),
    };
  });
}

export function kvsrvEnv(runtime: NodeRuntime<KvsrvClerkOptions>): kvsrv.ClerkEnv {
  return { server: makePeer(runtime, runtime.options.server) };
}

export function shardCtrlerClerkProgram(exports: { makeShardCtrlerClerk: MakeShardCtrlerClerk }): ProgramFactory {
  return clerkProgram({ makeClerk: exports.makeShardCtrlerClerk });
}

export function shardKVClerkProgram(exports: { makeShardKVClerk: MakeShardKVClerk }): ProgramFactory {
  return client<ShardKVClerkOptions>((runtime) => {
    const { ctrlers, directory } = runtime.options;
    return exports.makeShardKVClerk({ ctrlers: makePeers(runtime, ctrlers), makeEnd: endMaker(runtime, directory) });
  });
}

export function shardClerkProgram(exports: { makeShardClerk: MakeShardClerk }): ProgramFactory {
  return client<ShardClientOptions>((runtime) => exports.makeShardClerk(shardEnv(runtime)));
}

export function controllerProgram(exports: { makeShardCtrler: MakeShardCtrler }): ProgramFactory {
  return client<ShardClientOptions>((runtime) => exports.makeShardCtrler(shardEnv(runtime)), 'controller');
}

function shardEnv(runtime: NodeRuntime<ShardClientOptions>): ShardCtrlerEnv {
  const { kvsrv, directory } = runtime.options;
  return { kvsrv: makePeer(runtime, kvsrv), makeEnd: endMaker(runtime, directory) };
}
