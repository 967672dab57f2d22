import type { NodeRuntime, Program } from 'labs/runtime';
import { hashOf } from '../bitcoin/hash.ts';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { corruptible } from './corruptible.ts';

export interface AtlasOptions {
  /** Node ids of the other Atlas servers. */
  others: readonly number[];
}

/** An Atlas server: it keeps all zone files by the hashes of their content, so they never change (lecture 20). */
export function atlas(runtime: NodeRuntime<AtlasOptions>): Program {
  const { persister, options } = runtime;
  const zones = new Map<string, string>(persister.readState() === '' ? [] : JSON.parse(persister.readState()));
  const put = (text: string): boolean => {
    if (zones.has(hashOf(text))) return false;
    zones.set(hashOf(text), text);
    persister.saveState(JSON.stringify([...zones]));
    return true;
  };
  return corruptible({
    onRpc(method, args) {
      if (method === 'GetZone') return zones.get((args as { hash: string }).hash) ?? null;
      const { text } = args as { text: string };
      if (put(text)) for (const other of options.others) void callUntilAnswered(runtime, other, 'PutZone', { text });
      return true;
    },
    onCall: () => null,
  });
}
