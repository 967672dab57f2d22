import { randomBytes } from 'node:crypto';
import { digestOf, readCachedJson, writeCached } from '../../runner/submission/cache.ts';

export interface Address {
  /** 0: any port that is free. */
  port: number;
  /** The part of the address that nobody can guess. */
  secret: string;
}

export function newAddress(port = 0): Address {
  return { port, secret: randomBytes(18).toString('base64url') };
}

/** The address that a page had the last time, so that its tab lives on when the command starts again; or a new one. */
export function lastAddress(subject: string): Address {
  return (readCachedJson(`ui-${digestOf(subject)}`) as Address | undefined) ?? newAddress();
}

export function keepAddress(subject: string, address: Address): void {
  writeCached(`ui-${digestOf(subject)}`, JSON.stringify(address));
}
