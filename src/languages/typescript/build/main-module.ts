/**
 * Tells each file of a bundle whether it is the main module. The bundler can only define a name for all files alike, so it writes
 * marks, which are replaced afterwards. A mark is longer than its replacement, so that the source map still holds.
 */
import { BundleSourceMap } from './bundle-source-map.ts';

const markOf = (name: string): string => `labs$${name}`.padEnd(80, '_');
const [REQUIRE_MAIN, META_MAIN, META_URL] = [markOf('require'), markOf('main'), markOf('url')];

/** The bundler may rename `module`, and does so in the mark, too. */
export const REQUIRE_MARKS = { 'require.main': `module.${REQUIRE_MAIN}` };
export const META_MARKS = { 'import.meta.main': META_MAIN, 'import.meta.url': META_URL };

/** A mark, with its comparison to `module` if it has one. */
const MARKED =
  /(?:\bmodule\d* ([!=])==? )?(?:\b(module\d*)\.)?(labs\$[a-z]+_{60,})(?: ([!=])==? module\d*(?![\w$.]))?/g;

/** @param main the file that Node would start; undefined for a lab, whose modules are all imported. */
export function withMainModule(code: string, map: string, main: string | undefined): string {
  if (!code.includes('labs$')) return code;
  const places = new BundleSourceMap(map, '');
  const resolve = (line: string, index: number) =>
    line.replace(MARKED, (text: string, before, module, mark, after, column: number) => {
      const isMain = main !== undefined && places.place(index + 1, column + 1)?.file === main;
      const literal = (value: unknown) => JSON.stringify(value).padEnd(text.length);
      if (mark === META_MAIN) return literal(isMain);
      if (mark === META_URL) return literal(isMain ? 'file:///program' : 'file:///module');
      const plain = text.replace(`${module}.${mark}`, main === undefined ? 'undefined' : module);
      const comparison = before ?? after;
      return comparison === undefined ? plain.padEnd(text.length) : literal(isMain === (comparison === '='));
    });
  return code.split('\n').map(resolve).join('\n');
}
