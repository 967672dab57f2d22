import { describe, expect, test } from 'vitest';
import { whyNoNativeMachine } from '../../../src/submission/go/go-test/machines.ts';
import { labs } from '../../cli/in-process.ts';
import { handout2026 } from '../../go/handout-2026.ts';
import { hasGo } from '../../go/has-go.ts';
import { buggyReference, inFile, readsLocally, votesTwice } from '../../scenario/search/buggy.ts';

/** The first error of a report in a pipe, without line numbers and indentation. */
async function errorOf(cwd: string, ...words: string[]): Promise<string> {
  const { stdout } = await labs(['test', ...words, '--jobs', '1'], { cwd });
  return stdout.replaceAll(/(?<=\.(?:go|ts)):\d+(:\d+)?|(?<=^[> ]) *\d+(?= [│┆])/gm, '').replaceAll(/ +/g, ' ');
}

describe('in TypeScript', () => {
  test('a crash has its operands, the last write of the element behind them, and the reply that led to it', async () => {
    const leader = inFile('raft/leader.ts');
    const cwd = buggyReference(
      leader('Math.max(server.nextIndex[peer]! - 1, log.lastIncludedIndex);', 'server.nextIndex[peer]! - 1;'),
      leader('Math.max(server.nextIndex[peer]!, server.matchIndex[peer] + 1)', '0'),
    );
    console.log(await errorOf(cwd, '2B/basic-agree', '--seeds', '1'));
  });

  test('a wrong step shows its way through the function, and the predicate that it has asked', async () => {
    console.log(await errorOf(buggyReference(votesTwice), '2A/many-elections', '2A/swarm', '--seeds', '1'));
  });

  test('a stale read shows the statement that has given it', async () => {
    console.log(await errorOf(buggyReference(readsLocally), '3A/one-partition', '--seeds', '1'));
  });
});
