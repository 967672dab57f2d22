import { known } from '../../base/assert.ts';
import { rack, threeRegions } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import type { Stage } from '../stage.ts';
import { blocks, chainOf, nameParties, people, peopleWith, showBlock } from './people.ts';

/** Some of the attacker's shares in the paper's table. */
const ATTACKER_SHARES = [0.1, 0.2, 0.3, 0.4];
const ACCEPTED_RISK = 0.001;

const BLOCKS_TO_MINE = 30;

/** Number of blocks that one miner finds alone. By then they take ten minutes each. */
const BLOCKS_MINED_ALONE = 40;

/** Notes how long the chains of some peers are. */
async function noteHeights(stage: Stage, peers: Readonly<Record<string, number>>): Promise<void> {
  const heights = [];
  for (const [name, peer] of Object.entries(peers))
    heights.push(`${name} ${(await chainOf(stage, peer)).blocks.length - 1}`);
  stage.note(`heights of the chains: ${heights.join(', ')}`);
}

/** Some blocks in words, with the work that the last one took as a multiple of the first block's. */
async function paceOf(stage: Stage, found: number): Promise<string> {
  const targets = (await chainOf(stage, 0)).blocks.map(({ header }) => Number(`0x${header.target}`));
  const difficulty = known(targets[0], 'first block') / known(targets.at(-1), 'last block');
  return `${found} blocks; the difficulty is now ${difficulty.toFixed(2)}`;
}

export const BITCOIN_QUESTIONS = askedAbout(people, threeRegions, {
  theft: {
    question: 'Q knows Y’s public key, and signs a payment of Y’s coin to Q. Does Q get the coin?',
    async play(stage) {
      const { q: thief } = nameParties(stage);
      const payment = await thief.signs('Q', 'Y');
      const refusal = await thief.sends(payment);
      if (refusal !== null) return `no: ${refusal}`;
      return (await thief.waitsFor(payment, 1)) ? 'yes: the coin is stolen' : 'nothing happens';
    },
    answer: 'no: the owner of a coin has not signed',
    rule: 'a payment must be signed with the private key for the public key in the previous transaction (lecture 19, validation checks)',
    bug: 'Peers do not check who has signed.',
    patches: inFile('bitcoin/check-transaction.ts', {
      find: "if (!isSignedBy(digest, signature, owner)) throw new Rejected('the owner of a coin has not signed');",
      replace: 'isSignedBy(digest, signature, owner);',
    }),
    anomaly: 'yes: the coin is stolen',
    decidedBy: ['Q sends', 'Q sends'],
  },

  'double-spend': {
    question:
      'Y pays the same bitcoin to Z and to Q, and sends one payment to some peers and the other to the rest. Z and Q wait for six confirmations. Who accepts the payment?',
    async play(stage) {
      const { y, z, q } = nameParties(stage, { 'some peers': [0, 1], others: [2, 3, 4] });
      const [toZ, toQ] = [await y.signs('Z'), await y.signs('Q')];
      await Promise.all([y.sends(toZ, 0), y.sends(toQ, 2)]);
      await blocks(stage, 15);
      const paid = [await z.isPaid(toZ), await q.isPaid(toQ)].filter(Boolean).length;
      return known(['nobody', 'only one of Z and Q', 'both, for one coin'][paid], `word for ${paid} of two people`);
    },
    answer: 'only one of Z and Q',
    plantedBug: 'B01',
    anomaly: 'both, for one coin',
    decidedBy: ['Q checks', 'Q checks'],
  },

  fork: {
    question:
      'Two groups of Bitcoin peers cannot reach each other for some hours, and each mines its own chain. Which chain counts afterwards?',
    async play(stage) {
      nameParties(stage, { majority: [0, 1, 2], minority: [3, 4] });
      stage.partition([stage.node('peer 3'), stage.node('peer 4')]);
      await blocks(stage, 30);
      const longer = known((await chainOf(stage, 0)).hashes.at(-1), 'block in the chain');
      await noteHeights(stage, { majority: 0, minority: 3 });
      stage.connectAll();
      await blocks(stage, 5);
      const chains = await Promise.all([0, 1, 2, 3, 4].map((peer) => chainOf(stage, peer)));
      const isAgreed = chains.every(({ hashes }) => hashes.includes(longer));
      stage.note(`the minority ${isAgreed ? 'has switched to the longer chain' : 'stays on its own chain'}`);
      return isAgreed ? 'the one with more work, for everybody' : 'both, forever';
    },
    answer: 'the one with more work, for everybody',
    rule: 'peers switch to the longest fork once they see it (lecture 19, how is a fork resolved?)',
    bug: 'Peers stay on their own branch.',
    patches: inFile('bitcoin/blockchain.ts', {
      find: 'if (link.work <= this.tip.work) return;',
      replace: 'if (link.parent !== this.tip) return;',
    }),
    anomaly: 'both, forever',
    decidedBy: ['the minority has', 'the minority stays'],
  },

  abandoned: {
    question:
      'Y pays Z, but the payment is only in a fork that loses: it appears, and disappears. Y does not spend the coin again. Is Z ever paid?',
    async play(stage) {
      const { y, z } = nameParties(stage, { majority: [0, 1, 2], minority: [3, 4] });
      const payment = await y.signs('Z');
      stage.partition([stage.node('peer 3'), stage.node('peer 4'), stage.node('Y')]);
      await y.sends(payment, 3);
      await blocks(stage, 20);
      await noteHeights(stage, { majority: 0, minority: 3 });
      stage.connectAll();
      await blocks(stage, 15);
      return (await z.isPaid(payment)) ? 'yes: the payment is in the chain again' : 'no: the payment is forgotten';
    },
    answer: 'yes: the payment is in the chain again',
    rule: 'peers put the transactions of an abandoned fork back into their list for the next block (beyond lecture 19, how is a fork resolved?)',
    bug: 'A peer forgets the transactions of the blocks that it leaves.',
    patches: inFile('bitcoin/blockchain.ts', {
      find: 'this.mempool.rebase(abandoned.flat());',
      replace: 'this.mempool.rebase([]);',
    }),
    anomaly: 'no: the payment is forgotten',
    decidedBy: ['Z checks', 'Z checks'],
  },

  'how-long-to-wait': {
    question:
      'Z’s Bitcoin peer has a fifth of the CPU power, and is cut off for three hours. Y pays Z there, and pays Q the same coin at the other peers. Z ships after six confirmations. Is Z cheated?',
    async play(stage) {
      const { y, z } = nameParties(stage, { others: [0, 1, 2, 3], 'Z’s peer': [4] });
      const [toZ, toQ] = [await y.signs('Z'), await y.signs('Q')];
      // Z's client reaches only the lonely peer.
      stage.partition([stage.node('peer 4'), stage.node('Z')]);
      await Promise.all([y.sends(toQ, 0), z.sends(toZ, 4)]);
      let isShipped = false;
      for (let look = 0; look < 18; look++) {
        await blocks(stage, 1);
        isShipped ||= await z.isPaid(toZ);
      }
      await noteHeights(stage, { others: 0, 'Z’s peer': 4 });
      stage.note(isShipped ? 'Z has shipped' : 'Z has not shipped, for lack of six confirmations');
      stage.connectAll();
      await blocks(stage, 15);
      if (!isShipped) return 'no, Z still waits';
      return (await z.isPaid(toZ)) ? 'no, Z is paid' : 'yes: the payment that Z saw in a block is gone';
    },
    answer: 'no, Z still waits',
    rule: 'Z waits for several more blocks, because another fork may overtake the one with Y→Z (lecture 19, double spending)',
    bug: 'Z hands over the hamburger when Y→Z is in a block.',
    playedOn: peopleWith({ confirmations: 1 }),
    anomaly: 'yes: the payment that Z saw in a block is gone',
    decidedBy: ['Z has not shipped', 'Z has shipped'],
  },

  confirmations: {
    question:
      'Z accepts bitcoins, and wants to lose at most one payment in a thousand to double spending. For how many blocks must Z wait, if an attacker has 10, 20, 30 or 40 % of the CPU power?',
    topology: rack,
    async play(stage) {
      nameParties(stage);
      const shown = ATTACKER_SHARES.map(async (share) => {
        const blocks = await stage.call<number>(stage.node('Z'), 'confirmationsFor', share, ACCEPTED_RISK);
        return `${blocks} at ${share * 100} %`;
      });
      return (await Promise.all(shown)).join(', ');
    },
    answer: '6 at 10 %, 13 at 20 %, 32 at 30 %, 133 at 40 %',
    rule: 'mining has a high variance (lecture 19), and a slow hour of the honest miners helps the attacker; the paper’s table leaves that out',
    bug: 'Z takes the table of the paper’s section 11, in which honest blocks take exactly ten minutes each.',
    patches: inFile('bitcoin/light-client.ts', { find: ', exactSuccess)', replace: ')' }),
    anomaly: '5 at 10 %, 11 at 20 %, 24 at 30 %, 89 at 40 %',
  },

  'old-block': {
    question:
      'Y removes the payment Y→Z from an old block, and shows the block to a new Bitcoin peer. Does the newcomer notice?',
    async play(stage) {
      const { y } = nameParties(stage, { peers: [0, 1, 2, 3], newcomer: [4] });
      const newcomer = stage.node('peer 4');
      stage.crash(newcomer);
      await y.sends(await y.signs('Z'));
      await blocks(stage, 10);
      const { blocks: chain } = await chainOf(stage, 0);
      stage.partition([newcomer]);
      stage.restart(newcomer);
      for (const block of chain.slice(1)) {
        const transactions = block.transactions.filter(({ inputs }) => inputs.length === 0);
        const what = transactions.length < block.transactions.length ? 'the block without Y→Z' : 'an unchanged block';
        const refusal = await showBlock(stage, 4, { ...block, transactions }, what);
        if (refusal !== null) return `yes: ${refusal}`;
      }
      return 'no: for the newcomer, Y still has the coin';
    },
    answer: 'yes: the block is not what its hash says',
    rule: 'a block’s hash covers its transactions, and the next block names that hash (lecture 19, can an attacker modify a block in the middle?)',
    bug: 'Peers do not compare the transactions with the hash in the header.',
    patches: inFile('bitcoin/blockchain.ts', {
      remove:
        "if (rootOf(block.transactions) !== block.header.root) throw new Rejected('the block is not what its hash says');",
    }),
    anomaly: 'no: for the newcomer, Y still has the coin',
    decidedBy: ['the block without', 'the block without'],
  },

  'no-work': {
    question:
      'Finding a nonce takes ten minutes of everybody’s work. Somebody just makes one up. Do peers accept the block?',
    async play(stage) {
      nameParties(stage);
      await blocks(stage, 10);
      const last = (await chainOf(stage, 0)).blocks.at(-1);
      const refusal = await showBlock(
        stage,
        1,
        { ...last, header: { ...last?.header, nonce: 'made up' } },
        'the last block with a made-up nonce',
      );
      return refusal === null ? 'yes: the block counts like any other' : `no: ${refusal}`;
    },
    answer: 'no: the block’s hash proves no work',
    rule: 'hash(block) has enough leading zeros, which proves the work (lecture 19, validation checks)',
    bug: 'Peers do not look at a block’s hash.',
    patches: inFile('bitcoin/chain-peer.ts', {
      remove: "if (!(await this.#work.isProof(block.header))) throw new Rejected('the block’s hash proves no work');",
    }),
    anomaly: 'yes: the block counts like any other',
    decidedBy: ['made-up nonce', 'made-up nonce'],
  },

  majority: {
    question:
      'Y pays Z, who ships after six confirmations. Meanwhile an accomplice of Y, with a tenth of all CPU power, mines a secret fork without that payment. Does the fork win?',
    system: peopleWith({ attackerShare: 0.1 }),
    async play(stage) {
      const { y, z } = nameParties(stage);
      const payment = await y.signs('Z');
      void stage.call(stage.node('attacker'), 'attack', { seeds: ['Y'], confirmations: 7 });
      await y.sends(payment);
      if (!(await z.waitsFor(payment, 6))) return 'Z never ships';
      await blocks(stage, 20);
      return (await z.isPaid(payment))
        ? 'no: the honest chain grows faster'
        : 'yes: Z has shipped, and Y has the coin again';
    },
    answer: 'no: the honest chain grows faster',
    rule: 'most of the CPU power is honest: it must mine faster than an attacker, who starts behind (lecture 19)',
    bug: 'The accomplice has three quarters of all CPU power, not a tenth.',
    playedOn: peopleWith({ attackerShare: 0.75 }),
    anomaly: 'yes: Z has shipped, and Y has the coin again',
    decidedBy: ['Z checks', 'Z checks'],
  },

  'greedy-miner': {
    question: 'A miner has found a nonce, and gives itself twice the reward. Does it get the money?',
    async play(stage) {
      nameParties(stage);
      const block = await stage.call(stage.node('attacker'), 'mineGreedily');
      return (await showBlock(stage, 0, block, 'a block with twice the reward')) === null
        ? 'yes, out of nothing'
        : 'no: the others refuse the block';
    },
    answer: 'no: the others refuse the block',
    rule: 'all transactions of a new block are valid, also the one that pays its miner (lecture 19, validation checks)',
    bug: 'Peers do not look at the reward.',
    patches: inFile('bitcoin/ledger.ts', {
      find: "if (sumOf(reward.outputs) > most) throw new Rejected('the miner takes more than the reward and the fees');",
      replace: 'void most;',
    }),
    anomaly: 'yes, out of nothing',
    decidedBy: ['twice the reward', 'twice the reward'],
  },

  'shorter-interval': {
    question: 'Waiting ten minutes for a Bitcoin block is annoying. What if a block were found every second?',
    whatIf: true,
    async play(stage) {
      nameParties(stage);
      let chain = await chainOf(stage, 0);
      for (let pauseMs = 10_000; chain.blocks.length <= BLOCKS_TO_MINE; pauseMs *= 2) {
        await stage.sleep(pauseMs);
        chain = await chainOf(stage, 0);
      }
      const inVain = chain.abandoned / (chain.blocks.length + chain.abandoned);
      stage.note(`${chain.abandoned} of ${chain.blocks.length - 1 + chain.abandoned} blocks were found in vain`);
      return inVain < 0.02
        ? 'nearly all blocks stay in the chain'
        : 'many blocks are found in vain, and forks are common';
    },
    answer: 'nearly all blocks stay in the chain',
    rule: 'a block reaches all peers long before the next one is found (lecture 19: could 10 minutes be made much shorter?)',
    bug: 'A block is found every second, and takes a good part of that to reach the other regions.',
    playedOn: peopleWith({ blockIntervalMs: 1_000 }),
    anomaly: 'many blocks are found in vain, and forks are common',
    decidedBy: ['in vain', 'in vain'],
  },

  'more-miners': {
    question: 'Four times as many miners join. Will blocks be created at a permanently higher rate?',
    system: peopleWith({ retargetBlocks: 10 }),
    async play(stage) {
      nameParties(stage);
      const others = [1, 2, 3, 4].map((peer) => stage.node(`peer ${peer}`));
      stage.crash(...others);
      stage.leaveOut(/crashes$|restarts$/);
      while ((await chainOf(stage, 0)).blocks.length <= BLOCKS_MINED_ALONE) await blocks(stage, 5);
      const alone = (await chainOf(stage, 0)).blocks.length;
      stage.note('four miners join the only one');
      stage.restart(...others);
      await blocks(stage, 10);
      const before = (await chainOf(stage, 0)).blocks.length;
      stage.note(`in the first 100 minutes: ${await paceOf(stage, before - alone)}`);
      await blocks(stage, 20);
      const found = (await chainOf(stage, 0)).blocks.length - before;
      stage.note(`in the next 200 minutes: ${await paceOf(stage, found)}`);
      return found < 50 ? 'no: the rate soon falls again' : 'yes: a block every few minutes';
    },
    answer: 'no: the rate soon falls again',
    rule: 'the difficulty follows the time that the last blocks took (lecture 19: if lots of miners join)',
    bug: 'The difficulty stays what it was after the first blocks.',
    patches: inFile('bitcoin/check-header.ts', {
      find: 'if (height % retargetBlocks !== 0) return target;',
      replace: 'if (height % retargetBlocks !== 0 || height > 30) return target;',
    }),
    anomaly: 'yes: a block every few minutes',
    decidedBy: ['next 200 minutes', 'next 200 minutes'],
  },

  'light-client': {
    question:
      'Z’s phone has only the headers of Bitcoin’s blocks. A corrupt peer claims that Y’s payment to Z is in the last block. Does Z believe it?',
    async play(stage) {
      const { y, z } = nameParties(stage);
      const neverSent = await y.signs('Z');
      await blocks(stage, 10);
      const isBelieved = (await z.confirmations(neverSent)) > 0;
      stage.note('Y→Z is in no block; a corrupt peer sends Z the Merkle proof of another transaction');
      stage.note(
        `Z ${isBelieved ? 'accepts the proof' : 'rejects the proof: from Y→Z, it misses the root in the header'}`,
      );
      return !isBelieved ? 'no: the proof leads to another hash' : 'yes, and ships for nothing';
    },
    answer: 'no: the proof leads to another hash',
    rule: 'hashes lead from a transaction to the Merkle root in the block’s header (lecture 19: block headers vs txn data)',
    bug: 'The phone does not follow the proof to the root.',
    patches: inFile('bitcoin/light-client.ts', {
      find: 'if (rootOfProof(id, place, neighbours) !== link.block.header.root) return 0;',
      replace: 'void [id, place, neighbours, rootOfProof];',
    }),
    anomaly: 'yes, and ships for nothing',
    decidedBy: ['Z rejects', 'Z accepts'],
  },

  'corrupt-peers': {
    question:
      'Z’s phone asks one honest Bitcoin peer and two that collude: Y’s payment to Z is confirmed only in their own short fork. Does Z believe that it is paid?',
    async play(stage) {
      const { y, z } = nameParties(stage, { 'good peers': [0, 1, 2], colluders: [3, 4] });
      const [toZ, toQ] = [await y.signs('Z'), await y.signs('Q')];
      const nodes = (...names: string[]) => names.map((name) => stage.node(name));
      stage.leaveOut(/^partition/);
      stage.note('the colluders mine a fork of their own; Z asks them and one good peer');
      stage.separate(nodes('peer 3', 'peer 4'), nodes('peer 0', 'peer 1', 'peer 2', 'attacker'));
      stage.separate(nodes('Z'), nodes('peer 1', 'peer 2', 'attacker'));
      await Promise.all([y.sends(toQ, 0), y.sends(toZ, 3)]);
      await blocks(stage, 40);
      return (await z.isPaid(toZ)) ? 'yes: Z ships, and is not paid' : 'no: the good peer knows a chain with more work';
    },
    answer: 'no: the good peer knows a chain with more work',
    rule: 'only the longest chain counts, and one good peer is enough to hear of it (lecture 19: one good peer and many colluding bad peers)',
    bug: 'The phone believes in any block with enough work, in whatever chain.',
    patches: inFile('bitcoin/light-client.ts', {
      find: 'if (link === undefined || ancestorAt(this.#tip, link.height) !== link) return 0;',
      replace: 'if (link === undefined || ancestorAt(link, 0) === undefined) return 0;',
    }),
    anomaly: 'yes: Z ships, and is not paid',
    decidedBy: ['Z checks', 'Z checks'],
  },
});
