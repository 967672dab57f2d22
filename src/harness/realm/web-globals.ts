import { defineLazily } from './define.ts';

// `require` here is esbuild's: each module is part of the prelude, and is evaluated when a node first uses it.
declare const require: (path: string) => Record<string, unknown>;

/**
 * Global name → its value.
 *
 * These are the globals that npm packages without Node look for (`uuid` and `nanoid` need `crypto`; `zod` needs `URL`
 * and `atob`; MessagePack and Protocol Buffers need `TextEncoder`; `lru-cache` needs `AbortController`), and those that
 * a server's own code may use. The rest of the web platform is absent: a program that uses it fails with "… is not
 * defined".
 */
const LAZY: Record<string, (seed: string) => unknown> = {
  AbortController: () => require('./web/abort.ts').AbortController,
  AbortSignal: () => require('./web/abort.ts').AbortSignal,
  atob: () => require('./web/base64.ts').atob,
  btoa: () => require('./web/base64.ts').btoa,
  crypto: (seed) => (require('./web/crypto.ts') as typeof import('./web/crypto.ts')).createCrypto(seed),
  CustomEvent: () => require('./web/event-target.ts').CustomEvent,
  DOMException: () => require('./web/dom-exception.ts').DOMException,
  Event: () => require('./web/event-target.ts').Event,
  EventTarget: () => require('./web/event-target.ts').EventTarget,
  structuredClone: () => require('./web/structured-clone.ts').structuredClone,
  TextDecoder: () => require('./web/text-decoder.ts').TextDecoder,
  TextEncoder: () => require('./web/text-encoder.ts').TextEncoder,
  URL: () => require('whatwg-url-minimum').URL,
  URLSearchParams: () => require('whatwg-url-minimum').URLSearchParams,
};

/** Defines the web platform's globals. Each costs nothing until the program uses it. */
export function installWebGlobals(global: typeof globalThis, seed: string): void {
  for (const [name, load] of Object.entries(LAZY)) defineLazily(global, name, () => load(seed));
}
