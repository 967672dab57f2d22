import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { blocks, nameParties, Person, people } from './people.ts';

export const corruptPeers: Question = {
  id: 'corrupt-peers',
  question:
    'Z’s phone asks one honest Bitcoin peer and two that collude: Y’s payment to Z is confirmed only in their own short fork. Does Z believe that it is paid?',
  system: people,
  topology: threeRegions,
  async play(stage) {
    nameParties(stage, { 'good peers': [0, 1, 2], colluders: [3, 4] });
    const [y, z] = [new Person(stage, 'Y'), new Person(stage, 'Z')];
    const [toZ, toQ] = [await y.signs('Z'), await y.signs('Q')];
    const idsOf = (...names: string[]) => names.map((name) => stage.node(name).id);
    const colluding = idsOf('peer 3', 'peer 4');
    stage.faults.inject({ kind: 'partition', groups: [colluding, idsOf('peer 0', 'peer 1', 'peer 2', 'attacker')] });
    stage.faults.inject({ kind: 'partition', groups: [idsOf('Z'), idsOf('peer 1', 'peer 2', 'attacker')] });
    await Promise.all([y.sends(toQ, 0), y.sends(toZ, 3)]);
    await blocks(stage, 40);
    return (await z.isPaid(toZ)) ? 'yes: Z ships, and is not paid' : 'no: the good peer knows a chain with more work';
  },
  answer: 'no: the good peer knows a chain with more work',
  ruleOff: {
    rule: 'only the longest chain counts, and one good peer is enough to hear of it (lecture 19: one good peer and many colluding bad peers)',
    bug: 'The phone believes in any block with enough work, in whatever chain.',
    patches: [
      {
        file: 'bitcoin/light-client.ts',
        find: 'if (link === undefined || ancestorAt(this.#tip, link.height) !== link) return 0;',
        replace: 'if (link === undefined || ancestorAt(link, 0) === undefined) return 0;',
      },
    ],
  },
  anomaly: 'yes: Z ships, and is not paid',
};
