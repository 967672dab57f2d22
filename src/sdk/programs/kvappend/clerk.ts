import type { MakeClerk } from '../../kvappend.ts';
import type { NodeRuntime, Program, ProgramFactory } from '../../runtime.ts';
import { callClerk } from '../clerk.ts';
import { type KvsrvClerkOptions, makeKvsrvClerk, refuseRpc } from '../kvsrv-clerk.ts';

/** A client, which the harness asks for one operation after the other. */
export function kvappendClerkProgram(exports: { makeClerk: MakeClerk }): ProgramFactory {
  return (runtime: NodeRuntime<KvsrvClerkOptions>): Program => {
    const clerk = makeKvsrvClerk(exports, runtime);
    return { onRpc: refuseRpc, onCall: (method, args) => callClerk(clerk, method, args) };
  };
}

/** A process with any number of clerks, each of which makes the same call. */
export function kvappendCrowdProgram(exports: { makeClerk: MakeClerk }): ProgramFactory {
  return (runtime: NodeRuntime<KvsrvClerkOptions>): Program => ({
    onRpc: refuseRpc,
    async onCall(method, [key, value, clerks]) {
      for (let i = 0; i < Number(clerks); i++) await callClerk(makeKvsrvClerk(exports, runtime), method, [key, value]);
    },
  });
}
