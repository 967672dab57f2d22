import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { playShare } from '../../../src/execution/shares/play-share.ts';
import { MAIN_SHARE, SharedTest } from '../../../src/execution/shares/shared-test.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { playWhole } from '../../../src/testkit/lab-test/short-runs.ts';
import { checkProperty } from '../../property.ts';
import { runWith } from './scheduled.ts';

const IN_TYPESCRIPT = { isGo: false };
const ENDS = {
  passes: () => runWith(),
  chatters: () => runWith('passed', 90_000),
  fails: () => runWith('failed'),
  'is undecided': () => runWith('inconclusive'),
  'runs out of memory': () => runWith('oom'),
};

/** A test with a series for each number. Its survey finds that so many runs follow, and each of them draws its name. */
function mainRunWith(lengths) {
  const seriesOf = (length) =>
    function* (random) {
      const survey = { found: 0 };
      yield { survey, title: 'survey', onPlay: () => (survey.found = length) };
      for (let count = 0; count < survey.found; count++) yield { title: `run ${random.int(0, 1e9)}` };
    };
  return { test: { ...definedTest('raft/log/swarm'), shortRuns: lengths.map(seriesOf) }, seed: 1, variation: {} };
}

/** Plays a run as its place says, and lists it. */
function player(ends, played = []) {
  return async ({ test: single, seed }) => {
    const place = single.isShortRun ? Number(seed.split('/').at(-1)) : 0;
    played.push(place);
    single.onPlay?.();
    return { ...ENDS[ends[place] ?? 'passes'](), digest: `${seed} ${single.title}` };
  };
}

/** The result with some helpers. `delay` decides in which order the shares end. */
async function inShares(main, play, { helpers = 0, delay = (promise) => promise, limitMs = 1_000 } = {}) {
  const playOne = async (share) => {
    const { run, outlook } = await playShare(main, share, play, IN_TYPESCRIPT);
    return JSON.parse(JSON.stringify({ run, outlook, work: run.events, durationMs: 1 }));
  };
  const slowly = (share) => delay(playOne(share));
  let free = helpers;
  const help = () => {
    for (; free > 0 && shares.waiting > 0; free--) void shares.help(slowly).then(() => help(free++));
  };
  const shares = new SharedTest(await playOne(MAIN_SHARE), limitMs, help);
  return shares.lead(slowly);
}

checkProperty(
  'shares give the result and the work of one worker, in whatever order they end, and none is played twice',
  fc.asyncProperty(
    fc.array(fc.nat(6), { maxLength: 4 }),
    fc.array(fc.constantFrom(...Array(12).fill('passes'), 'chatters', 'chatters', 'fails', 'is undecided')),
    fc.nat(7),
    fc.scheduler(),
    async (lengths, ends, helpers, scheduler) => {
      const alone = [];
      const shared = [];
      const { run } = await playWhole(mainRunWith(lengths), player(ends, alone), IN_TYPESCRIPT);
      const delay = (promise) => scheduler.schedule(promise);
      const result = await scheduler.waitFor(inShares(mainRunWith(lengths), player(ends, shared), { helpers, delay }));
      expect(result.run).toEqual(run);
      expect(result.work).toBe(alone.reduce((sum, place) => sum + ENDS[ends[place] ?? 'passes']().events, 0));
      expect(new Set(shared).size).toBe(shared.length);
      if (helpers === 0) expect(shared).toEqual(alone);
    },
  ),
  200,
);

test.each([
  ['a short run meets a limit of the machine', { 2: 'runs out of memory' }, 1_000, undefined],
  ['the runs together exceed the limit of time', {}, 3, undefined],
  ['the main run meets a limit of the machine', { 0: 'runs out of memory' }, 1_000, 'oom'],
  ['a run fails before one meets a limit', { 2: 'fails', 3: 'runs out of memory' }, 1_000, 'failed'],
])('one worker must play the whole test only where a limit could decide: %s', async (_, ends, limitMs, status) => {
  const result = await inShares(mainRunWith([5]), player(ends), { helpers: 3, limitMs });
  expect(result?.run.status).toBe(status);
});
