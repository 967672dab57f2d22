import type { KvOutput } from 'porcupine-ts';
import type { KvInput } from '../../checker/kv-history.ts';
import { asJson, namedCall } from '../lab-test/observations/calls.ts';
import type { Observation } from '../lab-test/observations/observation.ts';
import { RecordedClerk, type ServiceRecords } from './recorded-clerk.ts';

export type ClerkRecords = ServiceRecords<KvInput, KvOutput>;

/** A clerk with gets, puts and appends. Each `await` here takes part in the order of concurrent calls, and so in the digests. */
export class KvClerk extends RecordedClerk<KvInput, KvOutput> {
  async get(key: string): Promise<string> {
    return await this.perform({ op: 'get', key }, 'string', (json): string => JSON.parse(json));
  }

  async put(key: string, value: string): Promise<void> {
    await this.perform({ op: 'put', key, value }, undefined, () => undefined);
  }

  async append(key: string, value: string): Promise<void> {
    await this.perform({ op: 'append', key, value }, undefined, () => undefined);
  }

  /** The observation that a get of this clerk has returned another value than the expected one. */
  wrongValue(key: string, value: string, expected: string): Observation {
    const get = namedCall(this.node, 'get', [key]);
    return { kind: 'wrong-result', ...get, result: asJson(value), allowed: [asJson(expected)] };
  }
}
