import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HandOut } from './hand-out.ts';

/**
 * Tells whether the hand-out's tester calls `Kill`. All do up to 2025. That of 2026 ends a server's process instead.
 * Without the tester's files the year is unknown, and code that has a `Kill` is taken to expect the call.
 */
export function testerCallsKill({ root }: HandOut): boolean {
  const path = join(root, 'tester1', 'group.go');
  return !existsSync(path) || /^\s*Kill\(\)/m.test(readFileSync(path, 'utf8'));
}
