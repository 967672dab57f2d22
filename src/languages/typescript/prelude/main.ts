/**
 * The prelude turns the node protocol into the world that a programmer expects. The prelude is evaluated inside every
 * node's realm, before the submission. It has no more rights than the submission: the host validates all effects.
 */

import { orElse } from '../../../base/or-else.ts';
import { type BootConfig, EVENT, STANDALONE, STANDALONE_LATER_S } from '../../../harness/nodes/protocol.ts';
import { library } from '../../../harness/realm/console.ts';
import { withoutHostFrames } from '../../../harness/realm/stack.ts';
import type { Persister } from '../../../sdk/rpc.ts';
import type { BundleScope, NodeRuntime, Program, ProgramFactory } from '../../../sdk/runtime.ts';
import { guardBuffers } from './buffers.ts';
import { installClock } from './clock.ts';
import { furnish } from './furnish.ts';
import { levelLanguage } from './language.ts';
import { Outbox } from './outbox.ts';
import { createPersister } from './persister.ts';
import type { ReadingProbes } from './reading-probes.ts';
import { rpcJson } from './rpc-json.ts';
import { Timers } from './timers.ts';

// `require` here is esbuild's: the probes are evaluated only if somebody looks at the node.
declare const require: (path: string) => typeof import('./reading-probes.ts');

type Programs = Record<string, ProgramFactory>;
type BundleFunction = (scope: BundleScope) => { programs: Programs };

interface Waiting {
  resolve(value: unknown): void;
  reject(error: unknown): void;
}

const { parse, stringify } = JSON;
const resolved = Promise.resolve();

export function createRealm(global: typeof globalThis) {
  levelLanguage(global);
  const outbox = new Outbox();
  const timers = new Timers(outbox, fail);
  const clock = installClock(global);
  /** The replies and the taken apply messages that the program waits for. All ids come from one counter. */
  const resolvers = new Map<number, (value: unknown) => void>();
  const requests = new Map<number, Waiting>();
  let nextId = 1;
  let program: Program | undefined;
  let persister: Persister | undefined;
  let probes: ReadingProbes | undefined;

  timers.install(global);
  const takeBufferBytes = guardBuffers(global, fail);

  function fail(error: unknown): void {
    outbox.error(describeError(error));
  }

  function rpc(to: number, method: string, args: unknown): Promise<unknown> {
    const rpcId = nextId++;
    probes?.promises.enter();
    probes?.json.sends('args', args);
    outbox.send(to, rpcId, method, rpcJson(args, method, 'arguments'));
    return awaitEvent(rpcId);
  }

  function awaitEvent<Value>(id: number): Promise<Value> {
    return new Promise((resolve) => {
      resolvers.set(id, resolve as (value: unknown) => void);
    });
  }

  function createRuntime(config: BootConfig): NodeRuntime {
    persister = createPersister(config.state, config.snapshot, outbox);
    return {
      options: config.options,
      persister,
      rpc,
      apply(index, command, wait) {
        const applyId = wait ? nextId++ : 0;
        outbox.apply(applyId, index, stringify(command) ?? 'null');
        return wait ? awaitEvent(applyId) : resolved;
      },
      applySnapshot(index, term, snapshot, wait) {
        const applyId = wait ? nextId++ : 0;
        outbox.applySnapshot(applyId, index, term, snapshot);
        return wait ? awaitEvent(applyId) : resolved;
      },
      role: (term, isLeader) => outbox.role(term, isLeader),
      observe: (topic, value) => outbox.observe(topic, stringify(value) ?? 'null'),
      noteStart: config.look === 'steps' ? (command, result) => probes?.noteStart(command, result) : undefined,
      request(operation, args) {
        const requestId = nextId++;
        outbox.request(requestId, operation, stringify(args));
        return new Promise((resolve, reject) => {
          requests.set(requestId, { resolve, reject });
        });
      },
      inspector: library,
      exit: (code) => outbox.exit(code),
      fail,
    };
  }

  /** Hands `value` over, at once, or as soon as `value` settles if it is a promise. */
  function answer(task: 'call' | 'handler', value: unknown, send: (value: unknown) => void): void {
    if (!isThenable(value)) {
      send(value);
      return;
    }
    const onSettled = probes?.promises.answers(task, value);
    Promise.resolve(value).then((settled) => {
      onSettled?.();
      // This is the last callback of a promise, so an error that it threw would be lost.
      try {
        send(settled);
      } catch (error) {
        fail(error);
      }
    }, fail);
  }

  function deliver(kind: number, id: number, detail: number, method: string, json: string): void {
    switch (kind) {
      case EVENT.timer:
        timers.fire(id);
        return;
      case EVENT.rpc:
        answer('handler', runningProgram().onRpc(method, parse(json), detail), (value) => {
          probes?.json.sends('reply', value);
          outbox.reply(id, rpcJson(value, method, 'reply'));
        });
        return;
      case EVENT.applied:
      case EVENT.reply: {
        const resolve = resolvers.get(id);
        resolvers.delete(id);
        resolve?.(detail === 1 ? parse(json) : undefined);
        return;
      }
      case EVENT.call:
        answer('call', runningProgram().onCall(method, parse(json)), (value) => {
          probes?.json.sends(`${method}()`, value);
          outbox.returned(id, stringify(value) ?? 'null');
        });
        return;
      case EVENT.answer: {
        const waiting = requests.get(id);
        requests.delete(id);
        if (detail === 1) waiting?.resolve(parse(json));
        else waiting?.reject(new Error(parse(json)));
        return;
      }
    }
  }

  function runningProgram(): Program {
    if (program === undefined) throw new Error('the node has not started');
    return program;
  }

  return {
    /** Runs the bundle's top level and nothing else. */
    load(bundle: BundleFunction, settingsText: string): void {
      try {
        bundle(furnish(global, parse(settingsText), { outbox, timers }));
      } catch (error) {
        fail(error);
      }
    },
    boot(bundle: BundleFunction, configText: string): void {
      try {
        const config: BootConfig = parse(configText);
        clock.set(config.nowMs);
        if (config.program === STANDALONE) clock.postponeDate(STANDALONE_LATER_S * 1_000);
        if (config.places) outbox.notePlaces();
        const scope = furnish(global, config, { outbox, timers });
        probes?.json.watchClones();
        const factory = bundle(scope).programs[config.program];
        if (factory === undefined) throw new Error(`the bundle has no program '${config.program}'`);
        program = factory(createRuntime(config) as NodeRuntime<never>);
      } catch (error) {
        fail(error);
      }
    },
    dispatch(nowMs: number, kind: number, id: number, detail: number, method: string, json: string): void {
      clock.set(nowMs);
      try {
        deliver(kind, id, detail, method, json);
      } catch (error) {
        fail(error);
      }
    },
    take(): string {
      try {
        program?.afterStep?.();
      } catch (error) {
        fail(error);
      }
      return outbox.take();
    },
    takeNotes: () => outbox.takeNotes(),
    unhandled(reason: unknown, promise: object): void {
      outbox.error(describeError(reason, true));
      // A program that has patched the built-ins gets no notes on its promises.
      orElse(() => probes?.promises.rejects(reason, promise), undefined);
    },
    makeProbes: (sites: number) => (probes = new (require('./reading-probes.ts').ReadingProbes)(sites, outbox)),
    takeBufferBytes,
    takePromiseNote: () =>
      orElse(() => {
        if (persister !== undefined) probes?.json.endStep(persister);
        return probes?.promises.endStep();
      }, undefined),
  };
}

function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof value === 'object' && value !== null && typeof (value as { then?: unknown }).then === 'function';
}

/**
 * An uncaught error as JSON `{message, stack}`. `stack` is empty for a thrown value that is no Error.
 *
 * This function never throws, and its result is JSON even when the program has patched the built-ins: nobody is left
 * who could report an error of this function.
 */
function describeError(error: unknown, isRejection = false): string {
  try {
    if (error instanceof Error) {
      return describe(`${error.name}: ${error.message}`, withoutHostFrames(`${error.stack ?? ''}`), isRejection);
    }
    return describe(`${describeValue(error)} was thrown`, '', isRejection);
  } catch {
    return '{"message":"the code threw an error whose message cannot be read","stack":""}';
  }
}

/** JSON put together from texts: `stringify` would call the `toJSON` of an object, which a program may have added. */
function describe(message: string, stack: string, isRejection: boolean): string {
  return `{"message":${stringify(message)},"stack":${stringify(`${stack}`)}${isRejection ? ',"isRejection":true' : ''}}`;
}

function describeValue(value: unknown): string {
  if (typeof value === 'string') return stringify(value);
  if (typeof value === 'function') return 'a function';
  if (typeof value === 'symbol') return 'a symbol';
  if (typeof value === 'bigint') return `${value}n`;
  return stringify(value) ?? 'undefined';
}
