import { streamOf } from '../../../harness/nodes/boot-seed.ts';
import type { BootConfig } from '../../../harness/nodes/protocol.ts';
import { installConsole, library } from '../../../harness/realm/console.ts';
import { defineLazily } from '../../../harness/realm/define.ts';
import type { Surroundings } from '../../../harness/realm/node/surroundings.ts';
import type { NodeModuleName } from '../../../harness/realm/node-modules.ts';
import { installWebGlobals } from '../../../harness/realm/web-globals.ts';
import type { BundleScope } from '../../../sdk/runtime.ts';
import type { Outbox } from './outbox.ts';
import type { Timers } from './timers.ts';

// `require` here is esbuild's: the modules are part of the prelude, and are evaluated on first use.
declare const require: (path: string) => typeof import('../../../harness/realm/node/modules.ts');

/** The settings of a node's globals. The host adds what it knows about the bundle. */
export interface Furnishing extends Pick<BootConfig, 'seed' | 'logs' | 'nowMs'> {
  env?: Record<string, string> | undefined;
  mayRefreshTimers?: boolean;
}

/** Installs the globals that depend on a node's settings, and returns the argument of its bundle. */
export function furnish(
  global: typeof globalThis,
  settings: Furnishing,
  { outbox, timers }: { outbox: Outbox; timers: Timers },
): BundleScope {
  const { seed, logs, env = {}, mayRefreshTimers = false } = settings;
  global.Math.random = streamOf(seed);
  installConsole(global, logs ? outbox : undefined);
  installWebGlobals(global, seed);
  const around: Surroundings = {
    env,
    bootMs: settings.nowMs,
    inspector: library,
    exit: (code) => outbox.exit(code),
    log: (level, text) => void (logs && outbox.log(level, text)),
  };
  const nodeModule = (name: string) =>
    require('../../../harness/realm/node/modules.ts').loadModule(name as NodeModuleName, around);
  timers.addNodeMethods(mayRefreshTimers);
  defineLazily(global, 'process', () => nodeModule('process'));
  defineLazily(global, 'Buffer', () => Reflect.get(nodeModule('buffer'), 'Buffer'));
  const nameClass = (target: object, name: string) => {
    // A static method or getter may be called `name`.
    if (typeof Object.getOwnPropertyDescriptor(target, 'name')?.value === 'string')
      Object.defineProperty(target, 'name', { value: name });
  };
  return { env, nameClass, nodeModule };
}
