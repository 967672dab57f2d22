import type { OnLoadResult } from 'esbuild';
import type { ErrorPlace } from '../../../base/errors.ts';
import { isInPackage } from '../../../base/paths.ts';
import { NODE_MODULES, type NodeModuleName } from '../../../harness/realm/node-modules.ts';
import { BundleSourceMap } from './bundle-source-map.ts';

/** The namespaces of the modules that stand for those of Node. `import` gets named exports, which the bundler checks. */
export const IMPORTED_NODE = 'labs-import';
export const REQUIRED_NODE = 'labs-require';

const NAMES = Object.keys(NODE_MODULES) as NodeModuleName[];

/** The module that an import means; undefined if the simulation lacks it. */
export function nodeModuleCalled(path: string): NodeModuleName | undefined {
  return NAMES.find((name) => name === path.replace(/^node:/, ''));
}

const variableOf = (name: NodeModuleName): string => `node$${name.replace('/', '_')}`;

export function nodeModuleSource(name: NodeModuleName, namespace: string): OnLoadResult {
  const value = `labsScope.nodeModule(${JSON.stringify(name)})`;
  if (namespace === REQUIRED_NODE) return { contents: `module.exports = ${value};` };
  const whole = variableOf(name);
  // Unused exports are dropped, so that they take no name from the student's own variables.
  const members = NODE_MODULES[name].map(
    (each) => `export const ${each} = /* @__PURE__ */ Reflect.get(${whole}, '${each}');`,
  );
  return { contents: [`const ${whole} = ${value};`, `export { ${whole} as default };`, ...members].join('\n') };
}

const REPLACEMENTS: readonly (readonly [modules: RegExp, advice: string])[] = [
  [/^(fs|sqlite)\b/, 'real files would escape the simulated crashes: use env.persister, or env.files in MapReduce'],
  [/^(net|tls|dgram|dns|https?|http2)\b/, 'real sockets would bypass the simulated network: send RPCs with call()'],
  [/^(child_process|cluster|worker_threads)$/, 'labs starts the servers, each with one thread: use async functions'],
  [/^os$/, 'a run must be the same on every machine: take the server’s identity from env'],
  [/^(stream|readline)\b/, 'a lab has no streams: use an EventEmitter or an async generator'],
  [/^(url|querystring)$/, 'use the globals URL and URLSearchParams'],
  [/^v8$/, 'its formats depend on the version of Node: use JSON or structuredClone'],
  [/^test\b/, 'keep your own tests in files that the lab does not import'],
];

export function adviceOnAbsentModule(path: string): string {
  const [, advice] = REPLACEMENTS.find(([modules]) => modules.test(path.replace(/^node:/, ''))) ?? [];
  return advice ?? `only these modules are simulated: ${NAMES.join(', ')}`;
}

export function absentMember(name: NodeModuleName, member: string): { text: string; advice: string } {
  return {
    text: `'node:${name}' has no ${member} in a simulated server`,
    advice: `only these exports are simulated: ${NODE_MODULES[name].join(', ')}`,
  };
}

/** The modules whose default export has more methods than the list: they are, or they make, an `EventEmitter`. */
const EMITTERS: readonly NodeModuleName[] = ['events', 'process'];

/** Finds the student's calls such as `crypto.createCipheriv(…)`. The bundler does not check the members of a default import. */
export function absentCalls(code: string, map: string): (Required<ErrorPlace> & { advice: string })[] {
  return [...code.matchAll(/\b(node\$\w+)\.(\w+)\(/g)].flatMap(({ 1: variable, 2: member = '', index }) => {
    const name = NAMES.find((each) => variableOf(each) === variable);
    if (name === undefined || EMITTERS.includes(name) || NODE_MODULES[name].includes(member) || member in Function)
      return [];
    const before = code.slice(0, index).split('\n');
    const place = new BundleSourceMap(map, '').place(before.length, (before.at(-1) ?? '').length + 1);
    return place === undefined || isInPackage(place.file) ? [] : { column: 1, ...place, ...absentMember(name, member) };
  });
}
