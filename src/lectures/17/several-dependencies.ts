import { copsGt } from '../../compare/systems/cops.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { awaitValue, delayPhotos, LIST, nameParties, PHOTO } from './slow-keys.ts';

export const severalDependencies: Question = {
  id: 'several-dependencies',
  question:
    'C2 reads a title and a photo from two other clients, and then puts an album. Another data centre has the title, but the photo is late. Does the album appear there before the photo?',
  system: copsGt,
  topology: threeRegions,
  async play(stage) {
    delayPhotos(stage);
    const [c1, c2, c3] = [stage.clientAt('us-east'), stage.clientAt('us-west'), stage.clientAt('eu')];
    nameParties(stage, { C1: c1, C2: c2, C3: c3 });
    await Promise.all([stage.write(c3, 'title', 'a title'), stage.write(c1, PHOTO, 'a photo')]);
    await awaitValue(stage, 'us-west', 'title');
    await awaitValue(stage, 'us-west', PHOTO);
    await stage.write(c2, LIST, 'title and photo');
    await awaitValue(stage, 'eu', LIST);
    const { photo } = await stage.read(c3, PHOTO);
    return photo === null ? 'yes: it appears without its photo' : 'no: not before the photo';
  },
  answer: 'no: not before the photo',
  ruleOff: {
    rule: 'a put comes after everything in its client’s context (lecture 17, context)',
    bug: 'A remote shard waits for the first dependency only.',
    patches: [
      {
        file: 'cops/server.ts',
        find: 'Object.entries(dependencies).flatMap(([key, frontier]) => {',
        replace: 'Object.entries(dependencies).slice(0, 1).flatMap(([key, frontier]) => {',
      },
    ],
  },
  anomaly: 'yes: it appears without its photo',
};
