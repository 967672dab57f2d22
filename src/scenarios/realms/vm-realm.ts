import vm from 'node:vm';
import { scenarioPreludeSource } from '../../harness/nodes/prelude-source.ts';
import { createContext, isOfRealm, otherRealms } from '../../harness/realm/contexts.ts';
import type { createPrelude } from '../prelude/main.ts';
import { type Realm, type RealmOwner, SCRIPT_NAME } from '../protocol.ts';

let preludeScript: vm.Script | undefined;

/** Opens a new context in this process, so no variable outlives a run. Like a node's context, it is not a security boundary. */
export function openVmRealm(code: string, owner: RealmOwner): Realm {
  preludeScript ??= new vm.Script(scenarioPreludeSource(), { filename: 'labs-prelude.js' });
  const context = createContext();
  const { enter, onThrown, promisePrototype } = (preludeScript.runInContext(context) as typeof createPrelude)(
    (text) => owner.answer(typeof text === 'string' ? text : ''),
    vm.runInContext(`(function () { 'use strict';${code}\n})`, context, { filename: SCRIPT_NAME }),
  );
  // The prelude lets no error out, unless the script has patched the built-ins.
  const guarded = (work: () => unknown): string | undefined => {
    try {
      const answer = work();
      return typeof answer === 'string' ? answer : '';
    } catch {
      owner.onBroken();
      return undefined;
    }
  };
  const onRejection = (reason: unknown, promise: object): void => {
    if (isOfRealm(promise, promisePrototype)) guarded(() => onThrown(reason));
  };
  otherRealms.add(promisePrototype);
  process.on('unhandledRejection', onRejection);
  return {
    enter: (text) => guarded(() => enter(text)),
    async close() {
      otherRealms.delete(promisePrototype);
      process.off('unhandledRejection', onRejection);
      return undefined;
    },
  };
}
