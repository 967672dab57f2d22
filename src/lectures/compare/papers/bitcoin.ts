import { BLOCK_INTERVAL_MS, bitcoin } from '../systems/bitcoin.ts';
import { threeRegions } from '../topology.ts';
import { doubleSpendShare, type Race } from './double-spend-race.ts';
import { type PaperClaim, trialsOf } from './paper-claim.ts';

/** Number of races that the attacker should win. Chance then moves a figure by about 6 %. */
const WINS = 300;

/** A row of the tables in section 11. */
function doubleSpend(race: Race, chance: number): PaperClaim {
  const { q, z, isPunctual } = race;
  return {
    lecture: 19,
    what: `Bitcoin: % of double spends that succeed, q = ${q}, z = ${z}${isPunctual ? '' : ', irregular blocks'}`,
    says: `With ${100 * q} % of the hash power, an attacker catches up with ${z} block${z === 1 ? '' : 's'} with a chance of ${chance}.`,
    source: 'paper, section 11',
    trials: {},
    figure: () => 100 * doubleSpendShare(race, Math.round(WINS / chance)),
    paper: 100 * chance,
    tolerance: 1.2,
    why: isPunctual
      ? 'Two miners race without a network. As in the paper, honest blocks take exactly their average time.'
      : 'The paper assumes that honest blocks take exactly their average time. A slow hour of theirs helps the attacker.',
    ...(!isPunctual && { differs: true }),
  };
}

/** From Nakamoto 2008. */
export const BITCOIN_CLAIMS: readonly PaperClaim[] = [
  {
    lecture: 19,
    what: 'Bitcoin: confirmed write ÷ block interval',
    says: 'Bitcoin confirms a payment after six blocks, which take about an hour.',
    source: 'derived',
    trials: trialsOf([bitcoin], { topology: threeRegions, clients: 3, ratePerS: 0.6, isProbed: false }),
    figure: (of) => of('bitcoin').writeMs / BLOCK_INTERVAL_MS,
    paper: 6,
    tolerance: 1.5,
    why: 'A payment waits for the next block, and for five more.',
  },
  doubleSpend({ q: 0.1, z: 1, isPunctual: true }, 0.2045873),
  doubleSpend({ q: 0.1, z: 3, isPunctual: true }, 0.0131722),
  doubleSpend({ q: 0.3, z: 5, isPunctual: true }, 0.1773523),
  doubleSpend({ q: 0.3, z: 10, isPunctual: true }, 0.0416605),
  doubleSpend({ q: 0.3, z: 10, isPunctual: false }, 0.0416605),
];
