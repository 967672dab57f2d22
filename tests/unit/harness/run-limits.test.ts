import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { showNumber } from '../../../src/base/show-number.ts';
import { RUN_LIMITS } from '../../../src/harness/run-limits.ts';

const { events, bytes, heldBytes, stepChars, messageChars, nesting, ...counts } = RUN_LIMITS;

/** The words of the manual for each limit. */
const ROWS: Record<keyof typeof RUN_LIMITS, string> = {
  events: `timers | ${events / 1e6} million`,
  eventsPerMs: `millisecond | ${showNumber(counts.eventsPerMs)} |`,
  bytes: `files | ${showNumber(bytes / 1e6)} MB`,
  heldBytes: `at once | ${showNumber(heldBytes / 1e6)} MB`,
  rpcsPerNode: `timers | ${showNumber(counts.rpcsPerNode)};`,
  timersPerNode: `; ${showNumber(counts.timersPerNode)} |`,
  effectsPerStep: `${showNumber(counts.effectsPerStep)} actions`,
  stepChars: `actions, ${stepChars / 2 ** 20} MB`,
  messageChars: `one message | ${messageChars / 2 ** 20} MB`,
  nesting: `${showNumber(nesting)} levels of nested brackets`,
  buffersPerHeap: `| ${counts.buffersPerHeap === 1 ? '' : `${counts.buffersPerHeap} × `}\`limits.memoryMb\` |`,
};

test.each(Object.entries(ROWS))('the manual’s table of budgets has the limit %s', (_, words) => {
  const [, budgets] = readFileSync(packagePath('docs', 'reference', 'limits.md'), 'utf8').split(
    /^## Budgets|^## Memory of/m,
  );
  expect(budgets).toContain(words);
});
