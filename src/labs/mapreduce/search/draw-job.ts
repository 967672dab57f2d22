import { known } from '../../../base/assert.ts';
import type { World } from '../../../harness/world.ts';
import type { ApplicationName } from '../../../sdk/programs/applications.ts';
import { Draws } from '../../../testkit/search/draws.ts';
import type { JobOptions } from '../cluster.ts';
import { inputTexts, type TextFile } from '../texts.ts';

const QUICK: readonly ApplicationName[] = ['wc', 'wc', 'indexer', 'nocrash'];
/** Their tasks take seconds, and less than ten. */
const SLOW: readonly ApplicationName[] = ['jobcount', 'jobcount', 'mtiming', 'rtiming', 'early_exit'];
/** Beyond ten, the number of one task is a prefix of another's. */
const TASKS = [1, 2, 2, 3, 3, 3, 4, 4, 5, 8, 12];
const SLOW_MAPS_MAX = 8;
/** `rtiming` takes a second for each of ten keys, which must not come together in one task. */
const RTIMING_REDUCES = [5, 10];

const PLAIN_WORDS = 'the a owl river stone key map bridge'.split(' ');
const ODD_WORDS = 'constructor toString valueOf null EOF Tom tom straße naïve 分布式'.split(' ');

/** Draws an application, its inputs and its number of reduce tasks. */
export function drawJob(world: World): JobOptions {
  const draws = new Draws(world, 'job');
  const { random } = draws;
  const isSlow = random.chance(0.4);
  const application = random.pick(isSlow ? SLOW : QUICK);
  const drawn = random.pick(TASKS);
  const nReduce = random.pick(application === 'rtiming' ? RTIMING_REDUCES : TASKS);
  return { application, nReduce, texts: drawTexts(draws, isSlow ? Math.min(2 * drawn, SLOW_MAPS_MAX) : drawn) };
}

/** Short inputs. Some runs have empty ones, equal ones, or ones without a word. */
export function drawTexts(draws: Draws, count: number): TextFile[] {
  const { random } = draws;
  const prose = inputTexts();
  const words = [...PLAIN_WORDS, ...(random.chance(0.5) ? draws.some(ODD_WORDS) : [])];
  const someWords = () => Array.from({ length: draws.quantity('chars', [3, 60]) }, () => random.pick(words));
  const plain = () => someWords().join(random.pick([' ', '\n', ',\r\n']));
  const same = plain();
  const excerpt = () => known(prose[0], 'text').content.slice(0, draws.quantity('chars', [100, 1_500]));
  const kinds = [plain, plain, ...draws.some([plain, excerpt, () => same, () => '', () => '1, 2, 3.\n'], 2)];
  return Array.from({ length: count }, (_, i) => ({
    name: prose[i]?.name ?? `appendix-${i}.txt`,
    content: random.pick(kinds)(),
  }));
}
