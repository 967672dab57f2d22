// Plugins of esbuild that let the command line start sooner.
import { createRequire, isBuiltin } from 'node:module';
import { resolve } from 'node:path';
import type { Plugin } from 'esbuild';

const TEXT_WIDTH = resolve('src/base/text-width.ts');

/**
 * `string-width` takes a tenth of a short command to load, because it prepares for emoji. So `textWidth` loads it at the first text
 * that needs it, and other packages use `textWidth` in its place.
 */
export const lazyStringWidth: Plugin = {
  name: 'lazy-string-width',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^string-width$/, namespace: 'file' }, ({ importer }) => ({
      path: importer === TEXT_WIDTH ? 'own' : 'other',
      namespace: 'width',
    }));
    onLoad({ filter: /./, namespace: 'width' }, ({ path }) => ({
      resolveDir: '.',
      contents:
        path === 'own'
          ? "export default (text) => require('string-width').default(text);"
          : `export { textWidth as default } from ${JSON.stringify(TEXT_WIDTH)};`,
    }));
  },
};

/** Leaves out the work of all commands but these. The file that defines a command loads its work with `import()`. */
export function onlyCommands(names: readonly string[]): Plugin {
  return {
    name: 'only-commands',
    setup({ onResolve, onLoad, onEnd }) {
      const unfound = new Set(names);
      onResolve({ filter: /^\./ }, ({ importer, kind }) => {
        const name = /[\\/]cli[\\/]([\w-]+)[\\/]\1-command\.ts$/.exec(importer)?.[1];
        if (name !== undefined) unfound.delete(name);
        const isLeftOut = kind === 'dynamic-import' && name !== undefined && !names.includes(name);
        return isLeftOut ? { path: name, namespace: 'left-out' } : undefined;
      });
      onLoad({ filter: /./, namespace: 'left-out' }, ({ path }) => ({
        contents: `throw new Error('this script lacks labs ${path}');`,
      }));
      onEnd(() => ({
        errors: [...unfound].map((name) => ({ text: `expected labs ${name} in src/cli/${name}/${name}-command.ts` })),
      }));
    },
  };
}

/**
 * Leaves no `import` in a bundle of ES modules, so that it can be the body of a function. Node's modules and the installed packages
 * come from that function's parameter `load`, when the first module that needs them runs. The format `cjs` would do the same, but
 * refuses a module with `await` at its top level.
 */
export function withoutImports(installed: readonly string[]): Plugin {
  const isInstalled = (path: string) => installed.some((name) => `${path}/`.startsWith(`${name}/`));
  return {
    name: 'without-imports',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^[^./]/ }, ({ path, kind }) => {
        if (!isBuiltin(path) && !isInstalled(path)) return undefined;
        return { path, namespace: kind === 'import-statement' ? 'named' : 'whole' };
      });
      onLoad({ filter: /./, namespace: 'whole' }, ({ path }) => ({ contents: `module.exports = load('${path}');` }));
      onLoad({ filter: /./, namespace: 'named' }, ({ path }) => ({ contents: moduleFor(path) }));
    },
  };
}

/** Reading an export may load further modules of Node, so esbuild must be able to drop the unused ones. */
function moduleFor(path: string): string {
  const names = Object.keys(createRequire(import.meta.url)(path)).filter((name) => /^(?!default$)\w+$/.test(name));
  return [
    `const all = load('${path}');`,
    'export default all.__esModule ? all.default : all;',
    ...names.map(
      (name) => `const _${name} = /* @__PURE__ */ Reflect.get(all, '${name}'); export { _${name} as ${name} };`,
    ),
  ].join('\n');
}
