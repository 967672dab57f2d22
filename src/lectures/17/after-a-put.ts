import { copsGt } from '../../compare/systems/cops.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { awaitValue, delayPhotos, LIST, nameParties, PHOTO } from './slow-keys.ts';

export const afterAPut: Question = {
  id: 'after-a-put',
  question:
    'After each put, a COPS client’s context shrinks to that one put. C1 puts a photo and then an album. C2, far away, sees the album. Does C2 still see the photo?',
  system: copsGt,
  topology: threeRegions,
  async play(stage) {
    delayPhotos(stage);
    const [c1, c2] = [stage.clientAt('us-east'), stage.clientAt('eu')];
    nameParties(stage, { C1: c1, C2: c2 });
    for (const key of [PHOTO, LIST]) await stage.write(c1, key, 'value');
    await awaitValue(stage, 'eu', LIST);
    const { photo } = await stage.read(c2, PHOTO);
    return photo === null ? 'no: C2 sees the second put without the first' : 'yes: C2 sees both puts';
  },
  answer: 'yes: C2 sees both puts',
  ruleOff: 'D02',
  anomaly: 'no: C2 sees the second put without the first',
};
