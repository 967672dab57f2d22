import type { BuildOptions, Plugin } from 'esbuild';
import { packagePath } from '../../../base/package-path.ts';
import { STANDALONE } from '../../../harness/nodes/protocol.ts';
import { NODE_MODULES } from '../../../harness/realm/node-modules.ts';
import { META_MARKS, REQUIRE_MARKS } from './main-module.ts';

/** The modules of `sdk/programs/maelstrom/stream-modules.ts`. */
const STREAM_MODULES = ['console', 'fs', 'os', 'readline', 'readline/promises'];
const NODE_MODULE = new RegExp(`^(node:)?(${[...Object.keys(NODE_MODULES), ...STREAM_MODULES].join('|')})$`);
/** The modules of `sdk/programs/maelstrom/web-streams.ts`, in any version, by name or by address. */
const DENO_MODULE = /^(?:(?:jsr:)?@std|https:\/\/deno\.land\/std(?:@[^/]+)?)\/(streams|json)(?:[@/]|$)/;
/** Deno's way to name a package of npm: `npm:zod@^3.24/v4`. */
const NPM_SPECIFIER = /^npm:(@?[^@]+)(?:@[^/]*)?(.*)$/;

const nodeModules: Plugin = {
  name: 'labs-node-modules',
  setup(build) {
    const namespace = 'labs-node';
    build.onResolve({ filter: NODE_MODULE }, ({ path }) => ({ path: path.replace('node:', ''), namespace }));
    build.onResolve({ filter: DENO_MODULE }, ({ path }) => ({
      path: `@std/${DENO_MODULE.exec(path)?.[1]}`,
      namespace,
    }));
    build.onResolve({ filter: NPM_SPECIFIER }, ({ path, kind, importer, resolveDir }) =>
      build.resolve(path.replace(NPM_SPECIFIER, '$1$2'), { kind, importer, resolveDir }),
    );
    build.onLoad({ filter: /.*/, namespace }, ({ path }) => ({
      contents: `module.exports = labsNode.moduleCalled(${JSON.stringify(path)});`,
    }));
  },
};

/** The ES modules of the script begin with this, and its footer ends it. */
export const STANDALONE_OPENING = '(async () => {';

/**
 * Changes the settings of a lab's bundle to those of a script that Node could start. The script runs when its node
 * boots, inside an async function, so that it may await at its top level.
 */
export function asStandalone<Options extends BuildOptions>(options: Options, entryPath: string): Options {
  const imports = [packagePath('src', 'sdk', 'programs', 'maelstrom.ts'), entryPath];
  return {
    ...options,
    stdin: { ...options.stdin, contents: imports.map((path) => `import ${JSON.stringify(path)};`).join('\n') },
    format: 'esm',
    supported: { 'import-meta': false },
    define: {
      ...options.define,
      ...REQUIRE_MARKS,
      ...META_MARKS,
      __dirname: '"/"',
      'import.meta.dirname': '"/"',
    },
    banner: { js: `((labsScope) => ({ programs: { ${STANDALONE}(runtime) { const labsNode = { runtime };` },
    footer: { js: '})().catch(runtime.fail); return labsNode.program; } } }))' },
    plugins: [nodeModules, ...(options.plugins ?? [])],
  };
}
