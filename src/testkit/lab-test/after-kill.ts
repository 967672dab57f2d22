import { noPanicAfterKill } from '../../contract/all-labs.ts';
import type { PanicAfterKill } from '../../harness/kills.ts';
import type { World } from '../../harness/world.ts';
import { naming } from './failure.ts';
import type { Finding, RunFailure } from './test-run.ts';

export function failureAfterKill({ node, message, nodeStack, atMs, event }: PanicAfterKill): RunFailure {
  return {
    kind: 'crash',
    ...naming(noPanicAfterKill),
    message: `${node.spec.name} crashed after Kill: ${message}`,
    expected: 'the goroutines of a killed server exit, or keep running harmlessly',
    actual: message,
    hint: 'goroutines and handlers keep running after Kill: close a channel only in the goroutine that sends on it, and close it once; leave fields as they are',
    atMs,
    event,
    stack: nodeStack,
    evidence: [],
  };
}

export function findingsAfterKill({ panicAfterKill: panic }: World): Finding[] {
  if (panic === undefined || panic.isOurs) return [];
  const [place = ''] = panic.nodeStack.split('\n', 1);
  return [{ ...failureAfterKill(panic), reason: 'after Kill', key: `after Kill ${panic.message} ${place}` }];
}
