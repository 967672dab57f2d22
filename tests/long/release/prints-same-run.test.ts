import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { RandomStream } from '../../../src/base/random.ts';
import type { AddedPrint } from '../../../src/failures/prints/probe-plan.ts';
import { type Replay, sourcesOf } from '../../../src/failures/prints/replay.ts';
import { withPrints } from '../../../src/failures/prints/with-prints.ts';
import { Program } from '../../../src/failures/source/program.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { addedLines, replayIn } from '../failures/prints/replay-in.ts';

const SEEDS = [1, 2, 3];

/** A print at about every second statement of Raft. Half of them show the line's own variables. */
function drawPrints(seed: number, replay: Replay, expressions: readonly string[]): AddedPrint[] {
  const random = new RandomStream(seed, 'prints');
  const sources = new Map([...sourcesOf(replay)].filter(([file]) => file.startsWith('raft')));
  return new Program(sources).stmts
    .filter(({ func }) => func.name !== '' && !func.isTopLevel && random.chance(0.5))
    .map(({ func: { file }, line }) => ({
      file,
      line,
      expressions: random.chance(0.5) ? [] : [random.pick(expressions)],
    }));
}

async function linesOfSameRun(seed: number, replay: Replay, expressions: readonly string[]): Promise<string> {
  const digests: string[] = [];
  const play: Replay['play'] = async (probed) => {
    const again = await replay.play(probed);
    digests.push(again.run.digest);
    return again;
  };
  const { record, isSame } = await withPrints(drawPrints(seed, replay, expressions), { ...replay, play });
  expect({ digests, isSame }).toEqual({ digests: [replay.run.digest], isSame: true });
  return [...new Set(addedLines(record).map((line) => line.replace(/^\S+ /, '')))].join('\n');
}

describe.skipIf(!hasGo())('prints at drawn lines of Go', () => {
  // The order of its heartbeats depends on both generators of Go's runtime.
  const folder = changedReference({
    'raft/replication.go': [
      'for peer := range rf.peers {\n\t\t\tif peer != rf.me {',
      'for peer := range names {\n\t\t\tif peer != rf.me {',
      'time.Sleep(heartbeatInterval)',
      'time.Sleep(heartbeatInterval + jitter())',
    ],
    'raft/drawn.go': `package raft

import (
	"fmt"
	"time"
)

var names = map[int]string{0: "a", 1: "b", 2: "c"}

func jitter() time.Duration {
	ready := make(chan bool)
	close(ready)
	select {
	case <-ready:
		return 0
	case <-ready:
		return 7 * time.Millisecond
	}
}

func shown() string { return fmt.Sprint(names) }

func now() time.Time { return time.Now() }
`,
  });
  const expressions = ['names', 'shown()', 'map[int]int{1: 2}', 'now()', 'jitter()', 'names[0][9]'];

  test.each(SEEDS)('keep a run with maps and holds (seed %i)', async (seed) => {
    const replay = await replayIn(folder, `2B/rejoin@${seed}~holds.${seed}`);
    expect(replay.run.digest).not.toBe((await replayIn(folder, `2B/rejoin@${seed}`)).run.digest);
    const lines = await linesOfSameRun(seed, replay, expressions);
    expect(lines).toContain('names = {0: "a", 1: "b", 2: "c"}');
    expect(lines).toContain('shown() = "map[0:a 1:b 2:c]"');
    expect(lines).toContain('names[0][9] panics: runtime error: index out of range [9] with length 1');
  });

  test('keep a run that is built and made in the sandbox', async () => {
    const replay = await replayIn(folder, '2B/basic-agree@1', true);
    expect(await linesOfSameRun(5, replay, expressions)).toContain('names = {');
  });
});

test.each(SEEDS)('prints at drawn lines of TypeScript keep the run (seed %i; with 3, in the sandbox)', async (seed) => {
  const replay = await replayIn(packagePath('reference', 'labs'), `2B/rejoin@${seed}`, seed === 3);
  const lines = await linesOfSameRun(seed, replay, ['new Map([[1, [2]]])', 'Date.now()', 'process.argv', 'nowhere']);
  expect(lines).toContain('new Map([[1, [2]]]) = {1: [2]}');
  // A print sees the simulated process, and not ours.
  expect(lines).toContain('process.argv = ["node", "/program"]');
  expect(lines).toContain('nowhere throws: ReferenceError: nowhere is not defined');
});
