import type { BuildOptions } from 'esbuild';

/**
 * Settings with which esbuild makes one script for a node's realm. The script's value is a function that returns the
 * exports of the entry.
 */
export const REALM_SCRIPT = {
  write: false,
  bundle: true,
  format: 'iife',
  globalName: 'bundle',
  // Packages that have a variant for Node have one for browsers: it asks for nothing that a node lacks.
  platform: 'browser',
  define: { global: 'globalThis', 'process.env.NODE_ENV': '"production"' },
  target: 'es2023',
  sourcemap: 'external',
  sourcesContent: false,
  metafile: true,
  keepNames: false,
  // Node runs every import and every call, whatever `sideEffects` in package.json or a `@__PURE__` says.
  ignoreAnnotations: true,
  legalComments: 'none',
  tsconfigRaw: { compilerOptions: { useDefineForClassFields: true } },
  logLevel: 'silent',
  logLimit: 10,
  logOverride: {
    'unsupported-dynamic-import': 'error',
    'unsupported-require-call': 'error',
    'direct-eval': 'error',
  },
  banner: { js: '(function (labsScope) {' },
  footer: { js: 'return bundle; })' },
} as const satisfies BuildOptions;
