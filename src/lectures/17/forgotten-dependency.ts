import { copsGt } from '../../compare/systems/cops.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { awaitValue, LIST, nameParties, PHOTO } from './slow-keys.ts';

/** Time after which a version that is everywhere no longer counts as a dependency, ms. */
const FORGOTTEN_MS = 6_000;

export const forgottenDependency: Question = {
  id: 'forgotten-dependency',
  question:
    'C2 reads a photo that two of three data centres have, and then puts an album with it. What if C2 left the photo out of the album’s dependencies, since a majority has it?',
  whatIf: true,
  system: copsGt,
  topology: threeRegions,
  async play(stage) {
    stage.delay(stage.node('us-east shard 1'), stage.node('eu shard 1'), 2 * FORGOTTEN_MS);
    const [c1, c2, c3] = [stage.clientAt('us-east'), stage.clientAt('us-west'), stage.clientAt('eu')];
    nameParties(stage, { C1: c1, C2: c2, C3: c3 });
    await stage.write(c1, PHOTO, 'a photo');
    await stage.sleep(FORGOTTEN_MS);
    await stage.read(c2, PHOTO);
    await stage.write(c2, LIST, 'the photo');
    await awaitValue(stage, 'eu', LIST);
    const { photo } = await stage.read(c3, PHOTO);
    return `the third data centre shows the album ${photo === null ? 'without' : 'with'} its photo`;
  },
  answer: 'the third data centre shows the album with its photo',
  ruleOff: {
    rule: 'a version leaves the contexts only when all data centres have it (lecture 17, garbage collection)',
    bug: 'A dependency is dropped as soon as two data centres have it.',
    patches: [{ file: 'cops/server.ts', find: 'Promise.all(remote.map(', replace: 'Promise.race(remote.map(' }],
  },
  anomaly: 'the third data centre shows the album without its photo',
};
