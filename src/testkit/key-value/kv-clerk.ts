import type { KvOutput } from 'porcupine-ts';
import type { KvInput } from '../../checker/kv-history.ts';
import { wrongRead } from '../../checker/wrong-read.ts';
import { anomalyIn } from '../lab-test/observations/anomalies.ts';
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

  /** The observation that this clerk's last get has returned another value than the expected one. It names the anomaly if it can. */
  wrongValue(key: string, value: string, expected: string): Observation {
    const { operations } = this;
    const last = operations.findLast(({ clientId, input }) => clientId === this.node.spec.name && input.op === 'get');
    const wrong = last && wrongRead(operations, last);
    if (wrong) return anomalyIn([wrong.write ?? [], wrong.read].flat(), wrong.kind);
    const get = namedCall(this.node, 'get', [key]);
    return { kind: 'wrong-result', ...get, result: asJson(value), allowed: [asJson(expected)] };
  }
}
