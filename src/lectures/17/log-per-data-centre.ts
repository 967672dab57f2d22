import { copsGt } from '../../compare/systems/cops.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { awaitValue, delayPhotos, nameParties } from './slow-keys.ts';

export const logPerDataCentre: Question = {
  id: 'log-per-data-centre',
  question:
    'What if each data centre kept one log of its puts, which the others apply in order? x is 0. C1 puts x = 2. C2, in another data centre, reads x and puts y = x. What can C3, in a third one, read?',
  whatIf: true,
  system: copsGt,
  topology: threeRegions,
  async play(stage) {
    delayPhotos(stage);
    const [c1, c2, c3] = [stage.clientAt('us-east'), stage.clientAt('us-west'), stage.clientAt('eu')];
    nameParties(stage, { C1: c1, C2: c2, C3: c3 });
    await stage.write(c1, 'x', '2');
    await awaitValue(stage, 'us-west', 'x');
    await stage.write(c2, 'y', '2');
    await awaitValue(stage, 'eu', 'y');
    return `C3 reads y = 2, x = ${(await stage.read(c3, 'x')).x ?? 0}`;
  },
  answer: 'C3 reads y = 2, x = 2',
  ruleOff: {
    rule: 'dependencies are transitive, even across data centres (lecture 17: we need a transitive notion of order)',
    bug: 'Puts are ordered only within a data centre, as with one log for each.',
    patches: [
      {
        file: 'cops/server.ts',
        find: 'this.#dependenciesAppeared(nearest)',
        replace:
          'this.#dependenciesAppeared(Object.fromEntries(Object.entries(nearest).map(([name, frontier]) => {\n  const siteOf = (each) => Math.floor((each % 1_000) / this.#runtime.options.local.length);\n  return [name, frontier.filter((each) => siteOf(each) === siteOf(version))];\n})))',
      },
    ],
  },
  anomaly: 'C3 reads y = 2, x = 0',
};
