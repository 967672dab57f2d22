import { contentKey } from '../search/structural-key.ts';
import { builtIn } from './built-in.ts';
import { missingMember, unknownOp } from './expect.ts';
import { accept, type Model, reject } from './model.ts';

export type RegisterInput<Value> = { readonly op: 'read' } | { readonly op: 'write'; readonly value: Value };

/** The value that a read returned. The output of a write is not looked at. */
export type RegisterOutput<Value> = Value | undefined;

/** One value that is read and written. Values are compared by content. */
export function registerModel<Value extends string | number | boolean | null | object>(
  initial: Value,
): Model<Value, RegisterInput<Value>, RegisterOutput<Value>> {
  const model: Model<Value, RegisterInput<Value>, RegisterOutput<Value>> = {
    name: 'register',
    init: () => initial,
    step(state, input, output) {
      if (input.op === 'write') return accept(input.value);
      if (output === undefined || contentKey(output) === contentKey(state)) return accept(state);
      return reject(`the value is ${contentKey(state)}`);
    },
    problemWith: (input) => unknownOp(input, ['read', 'write']),
    isReadOnly: (input) => input.op === 'read',
    stateKey: contentKey,
    supports: ({ input: written }, { input: read, output }) =>
      written.op === 'write' &&
      read.op === 'read' &&
      output !== undefined &&
      contentKey(written.value) === contentKey(output),
    describeOperation(input, output) {
      if (input.op === 'write') return `write(${contentKey(input.value)})`;
      return `read() → ${output === undefined ? '?' : contentKey(output)}`;
    },
    describeState: contentKey,
    asText: (input, output) =>
      input.op === 'write'
        ? { op: 'put', text: contentKey(input.value) }
        : { op: 'get', text: output === undefined ? undefined : contentKey(output) },
  };
  return builtIn(model, { wrongShape: (input) => (input.op === 'write' ? missingMember(input, 'value') : undefined) });
}
