import { known } from '../../../../src/base/assert.ts';
import type { Bundle } from '../../../../src/harness/nodes/bundle.ts';

export interface Disguise {
  title: string;
  /** Renames methods, fields and errors, and reverses the order of the fields. */
  renames: boolean;
  /** Fields that no receiver reads. */
  omits: readonly string[];
}

export const DISGUISES: readonly Disguise[] = [
  { title: 'with other names', renames: true, omits: [] },
  { title: 'with other names and without leaderId', renames: true, omits: ['leaderId'] },
  { title: 'without leaderId', renames: false, omits: ['leaderId'] },
];

/** Runs in each node. ROT13 is its own inverse, so the receiver translates a message back with the same function. */
const TRANSLATION = `
  const rot13 = (name) => !disguise.renames ? name : name.replace(/[a-z]/gi, (letter) =>
    String.fromCharCode(letter.charCodeAt(0) + (letter.toLowerCase() < 'n' ? 13 : -13)));
  const translate = (value) => {
    if (typeof value === 'string') return /^(OK|BX|(Err|Ree)[A-Z]\\w+)$/.test(value) ? rot13(value) : value;
    if (Array.isArray(value)) return value.map(translate);
    if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value;
    const fields = Object.entries(value).filter(([name]) => !disguise.omits.includes(name));
    if (disguise.renames) fields.reverse();
    return Object.fromEntries(fields.map(([name, field]) => [rot13(name), translate(field)]));
  };
  const translateResult = (result) => result instanceof Promise ? result.then(translate) : translate(result);
`;

const CALL = 'runtime.rpc(nodeId, checkedMethod(method), args)';
const HANDLER = 'handlers[method](args)';
const METHOD = 'fullName.slice(dot + 1)';

/** The same solution, as it would look on the network if its author had chosen other messages. */
export function disguised(bundle: Bundle, disguise: Disguise): Bundle {
  const [start] = known(/^\(function \(labsScope\) \{/.exec(bundle.code) ?? undefined, 'start of the bundle');
  if (!bundle.code.includes(CALL)) throw new Error(`the bundle sends no RPC with ${CALL}`);
  const code = bundle.code
    .replace(start, () => `${start} const disguise = ${JSON.stringify(disguise)}; ${TRANSLATION.replaceAll('\n', '')}`)
    .replace(CALL, 'runtime.rpc(nodeId, rot13(checkedMethod(method)), translate(args)).then(translate)')
    .replace(METHOD, `rot13(${METHOD})`)
    .replace(HANDLER, 'translateResult(handlers[method](translate(args)))');
  return { ...bundle, code };
}
