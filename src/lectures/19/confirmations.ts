import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { nameParties, people } from './people.ts';

/** Some of the attacker's shares in the paper's table. */
const SHARES = [0.1, 0.2, 0.3, 0.4];
const RISK = 0.001;

export const confirmations: Question = {
  id: 'confirmations',
  question:
    'Z accepts bitcoins, and wants to lose at most one payment in a thousand to double spending. For how many blocks must Z wait, if an attacker has 10, 20, 30 or 40 % of the CPU power?',
  system: people,
  topology: rack,
  async play(stage) {
    nameParties(stage);
    const shown = SHARES.map(async (share) => {
      const blocks = await stage.call<number>(stage.node('Z'), 'confirmationsFor', share, RISK);
      return `${blocks} at ${share * 100} %`;
    });
    return (await Promise.all(shown)).join(', ');
  },
  answer: '6 at 10 %, 13 at 20 %, 32 at 30 %, 133 at 40 %',
  ruleOff: {
    rule: 'mining has a high variance (lecture 19), and a slow hour of the honest miners helps the attacker; the paper’s table leaves that out',
    bug: 'Z takes the table of the paper’s section 11, in which honest blocks take exactly ten minutes each.',
    patches: [
      {
        file: 'bitcoin/light-client.ts',
        find: ', exactSuccess)',
        replace: ')',
      },
    ],
  },
  anomaly: '5 at 10 %, 11 at 20 %, 24 at 30 %, 89 at 40 %',
};
