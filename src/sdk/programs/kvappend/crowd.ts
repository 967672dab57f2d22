import type { MakeClerk } from '../../kvappend.ts';
import type { ProgramFactory } from '../../runtime.ts';
import { client, type KvsrvClerkOptions, kvsrvEnv } from '../clerk.ts';

/** A process with any number of clerks, each of which makes the same call. */
export function kvappendCrowdProgram(exports: { makeClerk: MakeClerk }): ProgramFactory {
  return client<KvsrvClerkOptions>((runtime) => ({
    async get(key: string, _value: string, clerks: number): Promise<void> {
      for (let i = 0; i < clerks; i++) await exports.makeClerk(kvsrvEnv(runtime)).get(key);
    },
    async put(key: string, value: string, clerks: number): Promise<void> {
      for (let i = 0; i < clerks; i++) await exports.makeClerk(kvsrvEnv(runtime)).put(key, value);
    },
  }));
}
