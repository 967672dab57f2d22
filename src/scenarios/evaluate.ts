import assert from 'node:assert';
import { format } from 'node:util';
import { compileFunction } from 'node:vm';
import { known } from '../base/assert.ts';
import type { ScenarioLine, ScenarioScript } from '../testkit/lab-test/user-scenario.ts';
import { type Declaration, declarationOf } from './declaration.ts';
import { Mistake } from './mistake.ts';

/** The name of every script in stack traces. */
export const SCRIPT_NAME = 'labs-scenario';
/** The function that a compiled script calls in each turn of a loop. */
export const COUNT_TURN = '__labsTurn';
/** The function to which a compiled script passes each result that it does not use. */
export const DISCARD = '__labsDiscard';
/** The most turns at one instant of virtual time. A count ends an endless loop in the same way on every machine. */
const TURNS_MAX = 1_000_000;

const ENDLESS_HINT = 'the servers run only while the scenario waits: use `await` with until() or sleep()';

/** The run that a script's clock, random numbers and output belong to. */
export interface Surroundings {
  nowMs(): number;
  random(): number;
  log(level: string, text: string): void;
  onDiscarded(result: unknown): void;
}

/**
 * Runs the top level of a script, and returns its scenarios. Each run does this anew, so no variable outlives a run.
 * The script shares our realm, because `assert.deepEqual` compares prototypes. Its globals prevent accidents, and are no sandbox.
 *
 * @param run absent if the scenarios are only listed.
 */
export function evaluate(script: ScenarioScript, run?: Surroundings): (Declaration & { at: ScenarioLine })[] {
  const declared: ReturnType<typeof evaluate> = [];
  let isLoaded = false;
  const scenario = (name: string, ...rest: unknown[]): void => {
    if (isLoaded) throw new Mistake('scenario() is called inside a scenario', 'call it at the top level of the file');
    declared.push({ ...declarationOf(name, rest), at: known(lineOf(new Error(), script), 'line of a scenario') });
  };
  const globals = {
    ...globalsFor(() => (isLoaded ? run : undefined)),
    require: (name: string) =>
      name === 'labs/scenario' ? { scenario } : name.endsWith('/strict') ? assert.strict : assert,
    module: {},
  };
  const all = { ...globals, globalThis: globals, global: globals };
  compileFunction(`'use strict';${script.code}`, Object.keys(all), { filename: SCRIPT_NAME })(...Object.values(all));
  isLoaded = true;
  return declared;
}

/** The innermost line of a script in an error's stack. */
export function lineOf(error: unknown, { lines }: ScenarioScript): ScenarioLine | undefined {
  const frames = (error instanceof Error ? String(error.stack) : '').matchAll(new RegExp(`${SCRIPT_NAME}:(\\d+)`, 'g'));
  return [...frames].flatMap(([, line]) => lines[Number(line) - 1] ?? [])[0];
}

function globalsFor(currentRun: () => Surroundings | undefined): Record<string, unknown> {
  const inRun = (what: string): Surroundings => {
    const run = currentRun();
    if (run === undefined)
      throw new Mistake(`${what} is used outside of a scenario`, 'move it into the scenario’s function');
    return run;
  };
  const now = (): number => Math.floor(inRun('the clock').nowMs());
  const each = (names: readonly string[], make: (name: string) => unknown) =>
    Object.fromEntries(names.map((name) => [name, make(name)]));
  return {
    ...each(['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask', 'AbortSignal'], (name) =>
      refused(name, 'wait in virtual time, as in `await cluster.sleep(100)`'),
    ),
    ...each(['process', 'fetch', 'crypto', 'Atomics', 'WebSocket', 'Temporal'], (name) =>
      refused(name, 'a run must follow from its seed alone'),
    ),
    Math: Object.create(Math, { random: { value: () => inRun('Math.random').random() } }),
    Date: new Proxy(Date, {
      apply: () => new Date(now()).toString(),
      construct: (real, args) => Reflect.construct(real, args.length === 0 ? [now()] : args),
      get: (real, key) => (key === 'now' ? now : Reflect.get(real, key)),
    }),
    performance: { now },
    console: each(
      ['log', 'info', 'debug', 'warn', 'error'],
      (level) =>
        (...values: unknown[]) =>
          currentRun()?.log(level, format(...values)),
    ),
    [DISCARD]: (result: unknown) => currentRun()?.onDiscarded(result),
    [COUNT_TURN]: loopGuard(TURNS_MAX, 'turns', () => currentRun()?.nowMs() ?? 0),
  };
}

function refused(name: string, hint: string): unknown {
  const refuse = (): never => {
    throw new Mistake(`a scenario cannot use ${name}`, hint);
  };
  return new Proxy(refuse, { get: refuse });
}

/** Makes a function that throws once it has been called too often in one millisecond of virtual time. */
export function loopGuard(limit: number, what: string, nowMs: () => number): () => void {
  let sinceMs = 0;
  let count = 0;
  return () => {
    if (nowMs() >= sinceMs + 1) {
      sinceMs = nowMs();
      count = 0;
    }
    if (++count <= limit) return;
    throw new Mistake(`a loop made ${limit.toLocaleString('en')} ${what} without letting time pass`, ENDLESS_HINT);
  };
}
