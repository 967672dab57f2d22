/** In a CommonJS script, a module does not know where it is. */
const PLACE = 'scriptUrl';

/** Options of esbuild that turn ES modules into a CommonJS script. */
export const AS_SCRIPT = {
  format: 'cjs',
  outExtension: { '.js': '.cjs' },
  define: { 'import.meta.url': PLACE },
  banner: { js: `'use strict'; const ${PLACE} = require('node:url').pathToFileURL(__filename).href;` },
};
