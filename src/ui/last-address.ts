import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeWhole } from '../base/write-whole.ts';
import { OWN, writableFolder } from '../submission/cache.ts';
import { keyOf } from './lru-cache.ts';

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
  try {
    const { port, secret } = JSON.parse(readFileSync(pathOf(subject), 'utf8')) as Address;
    if (Number.isInteger(port) && /^[\w-]{24}$/.test(secret)) return { port, secret };
  } catch {
    // The page is shown for the first time.
  }
  return newAddress();
}

export function keepAddress(subject: string, address: Address): void {
  writeWhole(pathOf(subject), JSON.stringify(address), OWN);
}

function pathOf(subject: string): string {
  return join(writableFolder(), `ui-${keyOf(subject)}.json`);
}
