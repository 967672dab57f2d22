import { spanner } from '../../compare/systems/spanner.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { nameParties } from './leader-of.ts';

export const seenTooEarly: Question = {
  id: 'seen-too-early',
  question:
    'A replica has a new value whose timestamp is a few milliseconds in the future. Readers whose clocks differ ask for it in turn. Can one see the new value, and the next one the old?',
  system: spanner,
  topology: threeRegions,
  async play(stage) {
    const { deployment, system } = stage;
    const readers = system.clients.filter((client) => deployment.siteOf(client) === 'us-west');
    const writer = stage.clientAt('us-east');
    nameParties(stage, { writer, ...Object.fromEntries(readers.map((reader, i) => [`reader ${i + 1}`, reader])) });
    for (let i = 0; i < 10; i++) {
      stage.begin();
      void stage.write(writer, 'x', String(i));
      for (let isSeen = false; !isSeen; ) {
        for (const reader of readers) {
          const isNew = (await stage.read(reader, 'x')).x === String(i);
          if (isSeen && !isNew) return 'yes: a later reader sees the older value';
          isSeen ||= isNew;
        }
        await stage.sleep(0.5);
      }
    }
    return 'no: later readers see the new value, too';
  },
  answer: 'no: later readers see the new value, too',
  ruleOff: {
    rule: 'nobody sees a value before its timestamp has certainly passed (lecture 13, commit wait)',
    bug: 'A replica shows a version as soon as it has it.',
    patches: [
      {
        file: 'spanner/snapshot-reader.ts',
        find: 'await this.#trueTime.untilAfter(Math.max(...versions.map((version) => version?.ts ?? 0)));',
        replace: '',
      },
    ],
  },
  anomaly: 'yes: a later reader sees the older value',
};
