import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { definedTest } from '../../../../src/labs/registry.ts';
import { playShare } from '../../../../src/runner/execution/shares/play-share.ts';
import { MAIN_SHARE, SharedTest } from '../../../../src/runner/execution/shares/shared-test.ts';
import { playWhole } from '../../../../src/testkit/lab-test/short-runs.ts';
import { checkProperty } from '../../../property.ts';
import { runWith } from './scheduled.ts';

const IN_TYPESCRIPT = { isGo: false };
const ENDS = {
  passes: () => runWith(),
  chatters: () => runWith('passed', 90_000),
  fails: () => runWith('failed'),
  'is undecided': () => runWith('inconclusive'),
  'kills its worker': () => runWith('crashed'),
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
async function inShares(main, play, { helpers = 0, delay = (promise) => promise, limitMs = 1_000, playAsHelper } = {}) {
  const playOne = async (share) => {
    const { run, outlook } = await playShare(main, share, play, IN_TYPESCRIPT);
    if (run.status === 'crashed') return { death: { description: 'crashed' } };
    return { message: JSON.parse(JSON.stringify({ run, outlook, work: run.events, durationMs: 1 })) };
  };
  const slowly = (share) => delay(playOne(share));
  let free = helpers;
  const help = () => {
    for (; free > 0 && shares.waiting > 0; free--) void shares.help(playAsHelper ?? slowly).then(() => help(free++));
  };
  const shares = new SharedTest((await playOne(MAIN_SHARE)).message, limitMs, help);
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
      expect(result.message.run).toEqual(run);
      expect(result.message.work).toBe(alone.reduce((sum, place) => sum + ENDS[ends[place] ?? 'passes']().events, 0));
      expect(new Set(shared).size).toBe(shared.length);
      if (helpers === 0) expect(shared).toEqual(alone);
    },
  ),
  200,
);

test.each([
  ['a short run that meets a limit', { 4: 'runs out of memory' }, 5, 'oom'],
  ['a short run that kills its worker', { 2: 'kills its worker' }, 1_000, 'death'],
  ['a failure before such a run', { 2: 'fails', 3: 'kills its worker' }, 1_000, 'failed'],
  ['a slow main run that fails', { 0: 'fails' }, 1, 'failed'],
  ['a slow main run that passes', {}, 1, 'played again'],
  ['runs that together exceed the limit', {}, 3, 'played again'],
  ['a failure after the limit', { 4: 'fails' }, 5, 'played again'],
])('the outcome of a test with %s', async (_, ends, limitMs, expected) => {
  const outcome = await inShares(mainRunWith([5]), player(ends), { helpers: 3, limitMs });
  expect(outcome === undefined ? 'played again' : (outcome.message?.run.status ?? 'death')).toBe(expected);
});

test('if a helper cannot play, the leader plays its share, and asks nobody again', async () => {
  const playAsHelper = vi.fn(() => Promise.reject(new Error('no worker')));
  const { message } = await inShares(mainRunWith([5, 5]), player({}), { helpers: 1, playAsHelper });
  expect(message.run).toEqual((await playWhole(mainRunWith([5, 5]), player({}), IN_TYPESCRIPT)).run);
  expect(playAsHelper).toHaveBeenCalledOnce();
});
