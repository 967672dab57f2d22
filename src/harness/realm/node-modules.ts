// biome-ignore format: a list of words
const ASSERT = [
  'AssertionError', 'deepEqual', 'deepStrictEqual', 'doesNotMatch', 'doesNotReject', 'doesNotThrow', 'equal', 'fail',
  'ifError', 'match', 'notDeepEqual', 'notDeepStrictEqual', 'notEqual', 'notStrictEqual', 'ok', 'rejects', 'strict',
  'strictEqual', 'throws',
];

/** The modules of Node that a simulated node has, and their exports. `node/` implements them, and `sdk/node.d.ts` has their types. */
// biome-ignore format: lists of words
export const NODE_MODULES = {
  assert: ASSERT,
  'assert/strict': ASSERT,
  buffer: ['Buffer', 'atob', 'btoa'],
  crypto: ['createHash', 'createHmac', 'getHashes', 'getRandomValues', 'hash', 'randomBytes', 'randomFillSync', 'randomInt',
    'randomUUID', 'timingSafeEqual', 'webcrypto'],
  events: ['EventEmitter', 'defaultMaxListeners', 'on', 'once', 'setMaxListeners'],
  path: ['basename', 'delimiter', 'dirname', 'extname', 'format', 'isAbsolute', 'join', 'normalize', 'parse', 'posix',
    'relative', 'resolve', 'sep'],
  perf_hooks: ['performance'],
  process: ['argv', 'cwd', 'emitWarning', 'env', 'exit', 'hrtime', 'nextTick', 'stderr', 'stdout', 'uptime'],
  timers: ['clearImmediate', 'clearInterval', 'clearTimeout', 'setImmediate', 'setInterval', 'setTimeout'],
  'timers/promises': ['scheduler', 'setImmediate', 'setInterval', 'setTimeout'],
  util: ['TextDecoder', 'TextEncoder', 'callbackify', 'debuglog', 'deprecate', 'format', 'formatWithOptions', 'inherits',
    'inspect', 'isDeepStrictEqual', 'promisify', 'stripVTControlCharacters', 'types'],
};

export type NodeModuleName = keyof typeof NODE_MODULES;

/** The comment before a bundle's first ES module: the glue of a lab, or what a standalone program imports first. */
export const FIRST_ES_MODULE = /^ *\/\/ (?:.*\/)?(?:labs-glue\.js|src\/sdk\/programs\/maelstrom\/.*)$/m;
