import vm from 'node:vm';
import { assert, HarnessBug, known } from '../../base/assert.ts';
import { machineTrouble } from '../../base/machine-trouble.ts';
import { bootSeed } from '../../harness/nodes/boot-seed.ts';
import type { Bundle } from '../../harness/nodes/bundle.ts';
import { type BundleError, readBundleError } from '../../harness/nodes/bundle-error.ts';
import { NOTE } from '../../harness/nodes/effects/format.ts';
import type { Host } from '../../harness/nodes/host.ts';
import { OUT_OF_MEMORY } from '../../harness/nodes/out-of-buffers.ts';
import { preludeSource } from '../../harness/nodes/prelude-source.ts';
import { type BootConfig, type NodeEvent, ProtocolViolation } from '../../harness/nodes/protocol.ts';
import { codeNote } from '../../harness/nodes/variables/code-note.ts';
import { createContext, isOfRealm, otherRealms } from '../../harness/realm/contexts.ts';
import { BufferAccount } from './buffer-account.ts';
import type { Furnishing } from './prelude/furnish.ts';
import type { Probes } from './prelude/probes.ts';
import { JsWatcher } from './variables/js-watcher.ts';
import { type WatchedBundle, watchedBundle, withoutProbes } from './variables/watched-bundle.ts';

/** The realm's interface, as `prelude/main.ts` returns it. Everything in it lives inside the node's context. */
interface Realm {
  load(bundle: unknown, settings: string): void;
  boot(bundle: unknown, config: string): void;
  dispatch(nowMs: number, kind: number, id: number, detail: number, method: string, json: string): void;
  take(): unknown;
  takeNotes(): unknown;
  unhandled(reason: unknown, promise: object): void;
  takePromiseNote(): unknown;
  takeBufferBytes(): unknown;
  makeProbes(sites: number): Probes;
}

let preludeScript: vm.Script | undefined;

function createRealm(): { context: vm.Context; realm: Realm } {
  preludeScript ??= new vm.Script(preludeSource(), { filename: 'labs-prelude.js' });
  const context = createContext();
  return { context, realm: preludeScript.runInContext(context) as Realm };
}

interface Compiled {
  source: Bundle;
  script: vm.Script;
  settings: Pick<Furnishing, 'env' | 'mayRefreshTimers'>;
}

function compile(source: Bundle): Compiled {
  return {
    source,
    script: new vm.Script(source.code, { filename: source.fileName }),
    settings: { env: source.env, mayRefreshTimers: /[."']refresh\b/.test(source.code) },
  };
}

/** Loads a bundle without booting a node. Returns the error that its code throws at the top level, if it does. */
export function loadBundle(bundle: Bundle): BundleError | undefined {
  const { context, realm } = createRealm();
  try {
    const { script, settings } = compile(bundle);
    const furnishing: Furnishing = { ...settings, seed: bootSeed('load'), logs: false, nowMs: 0 };
    realm.load(script.runInContext(context), JSON.stringify(furnishing));
  } catch (error) {
    // The parser of V8 recurses, also for a chain of operators without any brackets.
    if (!(error instanceof RangeError) || machineTrouble(error) !== undefined) throw error;
    return { message: 'its code is nested too deeply', stack: '' };
  }
  const notes = String(realm.takeNotes()).split('\n');
  const note = notes.find((each) => each.startsWith(NOTE.error));
  return note === undefined ? undefined : readBundleError(note.slice(note.indexOf('\t') + 1));
}

/** The programs that keep keys on top of Raft. */
const STORES = ['kvserver', 'shardkv', 'shardgrp'];

/** The hosts that are open. While there are any, unhandled rejections are reported to them alone. */
const openHosts = new Set<VmHost>();
let otherListeners: NodeJS.UnhandledRejectionListener[] = [];
/** The realm that takes the current step. */
let current: Realm | undefined;
/** A rejection of the harness's own that nobody handled. The next step throws it. */
let ownRejection: { reason: unknown } | undefined;

function onUnhandledRejection(reason: unknown, promise: Promise<unknown>): void {
  // A promise of a node's realm is no instance of this realm's class.
  if (promise instanceof Promise) ownRejection ??= { reason };
  else if (![...otherRealms].some((realm) => isOfRealm(promise, realm))) current?.unhandled(reason, promise);
}

function throwOwnRejection(): void {
  if (ownRejection === undefined) return;
  const { reason } = ownRejection;
  ownRejection = undefined;
  throw new HarnessBug(`an unhandled rejection: ${reason instanceof Error ? reason.stack : String(reason)}`);
}

/**
 * Runs every node in a `node:vm` context of this process: fast, and open to a debugger. A context keeps nodes from
 * sharing objects; it is not a security boundary.
 */
export class VmHost implements Host {
  readonly #compiled: Compiled;
  /** Absent while nobody looks at the nodes' code. */
  #watched: WatchedBundle | undefined;
  #hasToldSites = false;
  readonly #buffers = new BufferAccount();
  readonly #watchers: (JsWatcher | undefined)[] = [];
  readonly #realms: (Realm | undefined)[] = [];
  /** Has a realm thrown? The prelude lets no error out, unless the submission has patched the built-ins. */
  #isBroken = false;

  constructor(bundle: Bundle) {
    this.#compiled = compile(bundle);
    if (openHosts.size === 0) {
      otherListeners = process.listeners('unhandledRejection');
      process.removeAllListeners('unhandledRejection');
      process.on('unhandledRejection', onUnhandledRejection);
    }
    openHosts.add(this);
  }

  boot(nodeId: number, config: BootConfig): void {
    const { source, script, settings } = this.#compiled;
    const { context, realm } = createRealm();
    this.#realms[nodeId] = realm;
    current = realm;
    this.#watched = config.look && watchedBundle(source);
    const watched = this.#watch(nodeId, context, config);
    try {
      // A function. The realm's `boot` runs the bundle's own top level, so that an error there is the node's error.
      const bundle: unknown = watched ?? script.runInContext(context);
      realm.boot(bundle, JSON.stringify({ ...config, ...settings }));
    } catch {
      this.#isBroken = true;
    }
  }

  /** The bundle with probes, if somebody looks at the node. */
  #watch(nodeId: number, context: vm.Context, { look, program }: BootConfig): unknown {
    if (look === undefined || this.#watched === undefined) return undefined;
    const { script, sites, awaiting } = this.#watched;
    const probes = this.#realm(nodeId).makeProbes(sites.length);
    this.#watchers[nodeId] = new JsWatcher(probes, look, awaiting);
    if (look === 'steps' && STORES.includes(program)) this.#watchers[nodeId].followRounds();
    return (script.runInContext(context) as (probes: Probes) => unknown)(probes);
  }

  deliver(nodeId: number, nowMs: number, { kind, id, detail, method, json }: NodeEvent): void {
    const realm = this.#realm(nodeId);
    current = realm;
    try {
      realm.dispatch(nowMs, kind, id, detail, method, json);
    } catch {
      this.#isBroken = true;
    }
  }

  /** @throws ProtocolViolation when the submission has broken its own realm. */
  collect(nodeId: number): string {
    throwOwnRejection();
    if (this.#isBroken) throw new ProtocolViolation('the node’s built-ins are patched so that no event reaches it');
    const [realm, watcher] = [this.#realm(nodeId), this.#watchers[nodeId]];
    const effects = watcher === undefined ? realm.take() : watcher.sampling(() => realm.take());
    assert(typeof effects === 'string', 'the prelude returned effects that are not a string');
    return effects;
  }

  takeNotes(nodeId: number): string {
    const notes = this.#realm(nodeId).takeNotes();
    assert(typeof notes === 'string', 'the prelude returned notes that are not a string');
    const bytes = this.#realm(nodeId).takeBufferBytes();
    assert(typeof bytes === 'number', 'the prelude returned a size that is not a number');
    if (!this.#buffers.admits(bytes)) return OUT_OF_MEMORY;
    const watcher = this.#watchers[nodeId];
    if (watcher === undefined || this.#watched === undefined) return notes;
    const sites = this.#hasToldSites ? undefined : this.#watched.sites;
    this.#hasToldSites = true;
    const text = this.#realm(nodeId).takePromiseNote();
    const promises = text && typeof text === 'string' ? JSON.parse(withoutProbes(text, this.#watched)) : undefined;
    return withoutProbes(notes, this.#watched) + codeNote({ ...watcher.endStep(), sites, promises });
  }

  stop(nodeId: number): void {
    this.#realms[nodeId] = undefined;
    this.#watchers[nodeId] = undefined;
  }

  close(): void {
    this.#realms.length = 0;
    if (!openHosts.delete(this) || openHosts.size > 0) return;
    current = undefined;
    ownRejection = undefined;
    process.off('unhandledRejection', onUnhandledRejection);
    for (const listener of otherListeners) process.on('unhandledRejection', listener);
  }

  #realm(nodeId: number): Realm {
    return known(this.#realms[nodeId], () => `realm of node ${nodeId}`);
  }
}
