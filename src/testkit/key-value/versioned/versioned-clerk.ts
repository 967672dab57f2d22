import type { PutAnswer, VersionedKvInput, VersionedKvOutput, VersionedValue } from 'porcupine-ts';
import type { KvHistory } from '../../../checker/kv-history.ts';
import type { GetResult } from '../../../sdk/kvsrv.ts';
import { background } from '../../lab-test/background.ts';
import { RecordedClerk } from '../recorded-clerk.ts';

export type VersionedHistory = KvHistory<VersionedKvInput, VersionedKvOutput>;

/** A clerk whose puts name a version. Drivers may do something else before they await an operation. */
export class VersionedClerk extends RecordedClerk<VersionedKvInput, VersionedKvOutput> {
  /** The key's value; version 0 says that there is no such key. */
  get(key: string): Promise<VersionedValue> {
    return background(this.perform({ op: 'get', key }, 'versioned value', valueIn));
  }

  put(key: string, value: string, version: number): Promise<PutAnswer> {
    return background(this.perform<PutAnswer>({ op: 'put', key, value, version }, 'put answer', JSON.parse));
  }

  /** Reads a key, and tries once to replace the version that it found. */
  async overwrite(key: string, value: string): Promise<PutAnswer> {
    return this.put(key, value, (await this.get(key)).version);
  }
}

function valueIn(json: string): VersionedValue {
  const { value, version, err } = JSON.parse(json) as GetResult;
  return err === 'ErrNoKey' ? { value: '', version: 0 } : { value, version };
}
