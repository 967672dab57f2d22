import { isDeeper } from '../../../base/is-deeper.ts';
import { orElse } from '../../../base/or-else.ts';
import { RUN_LIMITS } from '../../run-limits.ts';
import { ProtocolViolation } from '../protocol.ts';
import { type EffectSink, readEffects } from './read-effects.ts';

const { nesting } = RUN_LIMITS;

/** For a node that need not speak through the prelude. @throws ProtocolViolation if a value of a step is no JSON. */
export function requireJson(effects: string, notes: string): void {
  if (effects !== '' || notes !== '') readEffects(effects, JSON_CHECKS, notes);
}

/** @throws ProtocolViolation if a value of a step is nested too deeply. */
export function requireShallow(effects: string, notes: string): void {
  if (effects.length + notes.length > 2 * nesting) readEffects(effects, NESTING_CHECKS, notes);
}

const parsed = (value: string): unknown => orElse(() => JSON.parse(value), undefined);

const JSON_CHECKS = checking((value) => {
  if (parsed(value) === undefined)
    throw new ProtocolViolation(`the node sent a value that is not JSON: ${JSON.stringify(value.slice(0, 80))}`);
});

const NESTING_CHECKS = checking((value) => {
  // Most long values are a few long strings, and need not be parsed.
  if (countUpToLimit(value, '[') + countUpToLimit(value, '{') > nesting && isDeeper(parsed(value), nesting))
    throw new ProtocolViolation(`the node sent a value that is nested more than ${nesting} deep`);
});

function countUpToLimit(text: string, bracket: string): number {
  let count = 0;
  for (let at = text.indexOf(bracket); at >= 0 && count <= nesting; at = text.indexOf(bracket, at + 1)) count++;
  return count;
}

/** A sink that only checks the values. */
function checking(checkValue: (json: string) => void): EffectSink {
  const check = (json: string) => {
    checkValue(json);
    return true;
  };
  return {
    send: (_to, _rpcId, _method, args) => check(args),
    reply: (_rpcId, value) => check(value),
    apply: (_applyId, _index, command) => check(command),
    returned: (_callId, value) => check(value),
    observe: (_topic, value) => check(value),
    request: (_requestId, _operation, args) => check(args),
    log: (_level, text) => check(text),
    error: (description) => check(description),
    setTimer: () => true,
    clearTimer: () => true,
    persist: () => true,
    applySnapshot: () => true,
    role: () => true,
    news: () => true,
    exit: () => true,
  };
}
