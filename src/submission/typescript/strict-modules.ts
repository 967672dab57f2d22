import type { Metafile } from 'esbuild';
import { known } from '../../base/assert.ts';
import { FIRST_ES_MODULE } from '../../harness/nodes/node-modules.ts';

/**
 * Makes the ES modules of a bundle strict, as they are in Node. CommonJS may rely on sloppy mode. esbuild puts the functions
 * that it makes of such modules first, so the rest of the bundle becomes one strict function. No line moves, and so the source
 * map still holds.
 *
 * @param opening the beginning of that function, which the bundle's footer ends.
 */
export function withStrictModules(code: string, { inputs }: Metafile, opening: string): string {
  const at = known(FIRST_ES_MODULE.exec(code) ?? undefined, 'first module of the bundle').index;
  const modules = code.slice(at);
  // A script that exports nothing gets no function of its own, even if it calls `require`.
  const hasScript = Object.entries(inputs).some(
    ([path, { format }]) => format === undefined && /\.[jt]sx?$/.test(path) && modules.includes(`// ${path}\n`),
  );
  return `${code.slice(0, at)}${opening} ${hasScript ? '' : '"use strict";'}${modules}`;
}
