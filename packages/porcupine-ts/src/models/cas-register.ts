import { shown } from '../history/read-times.ts';
import { contentKey, isSameContent, mapKey, structuralKey } from '../search/structural-key.ts';
import { builtIn } from './built-in.ts';
import { missingMember, unknownOp } from './expect.ts';
import { accept, type Model, reject, type TextOperation } from './model.ts';

export type CasInput<Value> =
  | { readonly op: 'read' }
  | { readonly op: 'write'; readonly value: Value }
  | { readonly op: 'cas'; readonly from: Value; readonly to: Value };

/** A read's value, or whether a compare-and-swap took place. The output of a write is not looked at. */
export type CasOutput<Value> = { readonly value: Value } | { readonly swapped: boolean };

/** A register with compare-and-swap, which reports whether it found the expected value. */
export function casRegisterModel<Value extends string | number | boolean | null | object>(
  initial: Value,
): Model<Value, CasInput<Value>, CasOutput<Value>> {
  const needs = (input: CasInput<Value>, output: CasOutput<Value> | undefined): Value | undefined => {
    if (output === undefined) return undefined;
    if (input.op === 'read' && 'value' in output) return output.value;
    return input.op === 'cas' && 'swapped' in output && output.swapped ? input.from : undefined;
  };
  const model: Model<Value, CasInput<Value>, CasOutput<Value>> = {
    name: 'cas-register',
    init: () => initial,
    step(state, input, output) {
      switch (input.op) {
        case 'write':
          return accept(input.value);
        case 'read':
          if (output === undefined || !('value' in output) || isSameContent(output.value, state)) return accept(state);
          return reject(`the value is ${contentKey(state)}`);
        case 'cas': {
          const swaps = isSameContent(input.from, state);
          const next = swaps ? input.to : state;
          if (output === undefined || !('swapped' in output) || output.swapped === swaps) return accept(next);
          return reject(`the value is ${contentKey(state)}, so the swap ${swaps ? 'succeeds' : 'fails'}`);
        }
      }
    },
    problemWith: (input) => unknownOp(input, ['read', 'write', 'cas']),
    needsOutput: (input) => input.op !== 'write',
    isReadOnly: (input, output) =>
      input.op === 'read' || (input.op === 'cas' && output !== undefined && 'swapped' in output && !output.swapped),
    stateKey: (state) => (typeof state === 'number' ? state : structuralKey(state)),
    supports({ input: written, output: did }, { input, output }) {
      if (written.op === 'read' || (written.op === 'cas' && did !== undefined && 'swapped' in did && !did.swapped))
        return false;
      const value = written.op === 'write' ? written.value : written.to;
      const needed = needs(input, output);
      if (needed !== undefined) return isSameContent(value, needed);
      // A failed swap needs any other value than the one it expected.
      return input.op === 'cas' && output !== undefined && 'swapped' in output && !isSameContent(value, input.from);
    },
    describeOperation(input, output) {
      switch (input.op) {
        case 'write':
          return `write(${contentKey(input.value)})`;
        case 'read':
          return `read() → ${output !== undefined && 'value' in output ? contentKey(output.value) : '?'}`;
        case 'cas': {
          const result = output === undefined || !('swapped' in output) ? '?' : output.swapped ? 'ok' : 'failed';
          return `cas(${contentKey(input.from)}, ${contentKey(input.to)}) → ${result}`;
        }
      }
    },
    describeState: contentKey,
  };
  return builtIn(model, { wrongShape, text: { asText, stateKey: mapKey } });
}

function asText(input: CasInput<unknown>, output: CasOutput<unknown> | undefined): TextOperation | undefined {
  if (input.op === 'cas') return undefined;
  if (input.op === 'write') return { op: 'put', text: String(mapKey(input.value)) };
  return { op: 'get', text: output !== undefined && 'value' in output ? String(mapKey(output.value)) : undefined };
}

function wrongShape(input: CasInput<unknown>, output: unknown): string | undefined {
  if (input.op === 'write') return missingMember(input, 'value');
  const members: { value?: unknown; swapped?: unknown } = Object(output);
  if (input.op === 'read')
    return output === undefined || 'value' in members
      ? undefined
      : `the output is ${shown(output)}; expected { value }`;
  if (output === undefined || typeof members.swapped === 'boolean') return missingMember(input, 'from', 'to');
  return `the output is ${shown(output)}; expected { swapped: true } or { swapped: false }`;
}
