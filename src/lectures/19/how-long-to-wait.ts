import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { blocks, nameParties, Person, people, peopleWith } from './people.ts';

export const howLongToWait: Question = {
  id: 'how-long-to-wait',
  question:
    'Z’s Bitcoin peer has a fifth of the CPU power, and is cut off for three hours. Y pays Z there, and pays Q the same coin at the other peers. Z ships after six confirmations. Is Z cheated?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    nameParties(stage, { others: [0, 1, 2, 3], 'Z’s peer': [4] });
    const [y, z] = [new Person(stage, 'Y'), new Person(stage, 'Z')];
    const [toZ, toQ] = [await y.signs('Z'), await y.signs('Q')];
    // Z's client reaches only the lonely peer.
    stage.cutOff(stage.node('peer 4'), stage.node('Z'));
    await Promise.all([y.sends(toQ, 0), z.sends(toZ, 4)]);
    let isShipped = false;
    for (let look = 0; look < 18; look++) {
      await blocks(stage, 1);
      isShipped ||= await z.isPaid(toZ);
    }
    stage.heal();
    await blocks(stage, 15);
    if (!isShipped) return 'no, Z still waits';
    return (await z.isPaid(toZ)) ? 'no, Z is paid' : 'yes: the payment that Z saw in a block is gone';
  },
  answer: 'no, Z still waits',
  ruleOff: {
    rule: 'Z waits for several more blocks, because another fork may overtake the one with Y→Z (lecture 19, double spending)',
    bug: 'Z hands over the hamburger when Y→Z is in a block.',
    playedOn: peopleWith({ confirmations: 1 }),
  },
  anomaly: 'yes: the payment that Z saw in a block is gone',
};
