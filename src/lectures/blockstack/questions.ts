import { threeRegions } from '../compare/topology.ts';
import { askedAbout, inFile, type RuleOff } from '../question.ts';
import { allTrustMallory, ask, bobWrites, malloryWrites, ownersOf, people, seenByMallory, settle } from './people.ts';

const SIGNER_NOT_CHECKED: RuleOff = {
  rule: 'a record changes a name only if the owner’s key has signed its transaction (lecture 20, is it possible for an attacker to change a binding?)',
  bug: 'Name servers do not check who has signed.',
  patches: inFile('blockstack/names.ts', {
    find: 'if (current?.owner !== author || current.zone === null) return;',
    replace: 'if (!current) return;',
  }),
};

export const BLOCKSTACK_QUESTIONS = askedAbout(people, threeRegions, {
  'first-come': {
    question:
      'Zooko’s triangle says that readable names without a central authority can hardly be unique. Alice and Bob register “rtm” at the same moment. The chain does not fork. Do name servers name different owners?',
    async play(stage) {
      await Promise.all([ask(stage, 'alice', 'preorder', 'rtm'), ask(stage, 'bob', 'preorder', 'rtm')]);
      await Promise.all([ask(stage, 'alice', 'reveal', 'rtm'), ask(stage, 'bob', 'reveal', 'rtm')]);
      const atFirst = await ownersOf(stage, 'rtm');
      await settle(stage);
      const atLast = await ownersOf(stage, 'rtm');
      const dispute = [atFirst, atLast].find((owners) => owners.includes(' or '));
      return dispute === undefined ? `no: all say ${atFirst} at first, and then ${atLast}` : `yes: they say ${dispute}`;
    },
    answer: 'no: all say nobody at first, and then alice',
    rule: 'everyone agrees on the order of Bitcoin’s blocks, and the first record in the chain counts (lecture 20)',
    bug: 'A name server goes by the records that it has heard of, in the order in which it heard of them.',
    patches: inFile('blockstack/name-server.ts', {
      find: 'this.#tableAt(confirmed).names',
      replace: `this.#tableAt(tip)
          .after({ header: tip.block.header, transactions: this.peer.chain.mempool.ids.map((id) => this.peer.chain.mempool.get(id)!) }, tip.height + 1)
          .names`,
    }),
    anomaly: 'yes: they say alice or bob or nobody',
    decidedBy: ['nobody, nobody, nobody', 'alice, bob, nobody'],
  },

  taken: {
    question: 'Alice has “rtm”. Mallory pays the fee, and registers the name again. Who has it?',
    async play(stage) {
      await ask(stage, 'alice', 'register', 'rtm');
      await ask(stage, 'mallory', 'register', 'rtm');
      return `the name belongs to ${await ownersOf(stage, 'rtm')}`;
    },
    answer: 'the name belongs to alice',
    plantedBug: 'BS01',
    anomaly: 'the name belongs to mallory',
    decidedBy: ['Mallory: register(rtm) →', 'Mallory: register(rtm) →'],
  },

  'front-running': {
    question:
      'Mallory sees Alice’s registration of “rtm” while it waits for a block, and pays more to be in that block first. Who gets the name?',
    async play(stage) {
      await ask(stage, 'alice', 'preorder', 'rtm');
      void ask(stage, 'alice', 'reveal', 'rtm');
      const { name } = await seenByMallory(stage, 'register');
      void ask(stage, 'mallory', 'rush', name);
      await settle(stage);
      return `the name belongs to ${await ownersOf(stage, 'rtm')}`;
    },
    answer: 'the name belongs to alice',
    rule: 'a registration needs a preorder in an earlier block, which has only a hash of the name (lecture 20, why two transactions?)',
    bug: 'The preorder may be in the same block.',
    patches: inFile('blockstack/names.ts', { remove: 'if (preorder.height === height) return;' }),
    anomaly: 'the name belongs to mallory',
  },

  'copied-preorder': {
    question:
      'What if the hash in a preorder did not say whose it is? Mallory copies Alice’s hash into a preorder of her own. When Alice reveals the name, Mallory pays more to register it first. Who gets it?',
    whatIf: true,
    async play(stage) {
      void ask(stage, 'alice', 'preorder', 'rtm');
      const { commitment } = await seenByMallory(stage, 'preorder');
      await ask(stage, 'mallory', 'send', { op: 'preorder', commitment }, 10_000, 100);
      await settle(stage);
      void ask(stage, 'alice', 'reveal', 'rtm');
      const { name, salt } = await seenByMallory(stage, 'register');
      const zone = await ask<string>(stage, 'mallory', 'zoneHash');
      await ask(stage, 'mallory', 'send', { op: 'register', name, salt, zone }, 0, 100);
      await settle(stage);
      return `the name belongs to ${await ownersOf(stage, 'rtm')}`;
    },
    answer: 'the name belongs to alice',
    rule: 'the hash in a preorder covers the key of its author (Blockstack’s wire format; lecture 20 has only the name)',
    bug: 'The hash covers only the name and its salt.',
    patches: inFile('blockstack/names.ts', {
      find: 'hashOf([name, salt, author])',
      replace: 'hashOf([name, salt, author.slice(66)])',
    }),
    anomaly: 'the name belongs to mallory',
  },

  'guessed-name': {
    question:
      'What if a preorder held just hash(name), without a secret? Mallory has a list of likely names. Can she tell which one Alice wants?',
    whatIf: true,
    async play(stage) {
      void ask(stage, 'alice', 'preorder', 'rtm');
      const { commitment } = await seenByMallory(stage, 'preorder');
      const alice = await ask<string>(stage, 'alice', 'ownKey');
      const guess = await ask<string | null>(stage, 'mallory', 'guess', commitment, alice, ['mit', 'rtm', 'frans']);
      return guess === null ? 'no: none of her guesses fits' : `yes: the hash of “${guess}” fits`;
    },
    answer: 'no: none of her guesses fits',
    rule: 'names are easily guessed, so the hash in a preorder covers a secret, too (stricter than lecture 20)',
    bug: 'The hash covers no secret.',
    patches: inFile('blockstack/user.ts', {
      find: 'return hashOf([this.#runtime.options.seed, name]);',
      replace: 'return name.slice(name.length);',
    }),
    anomaly: 'yes: the hash of “rtm” fits',
  },

  fee: {
    question: 'Mallory wants to have every useful name, and burns nothing for it. How many of five does she get?',
    async play(stage) {
      const names = ['mit', 'rtm', 'frans', 'music', 'shop'];
      for (const name of names) await ask(stage, 'mallory', 'preorder', name, 0);
      for (const name of names) await ask(stage, 'mallory', 'reveal', name);
      await settle(stage);
      const owners = await Promise.all(names.map((name) => ownersOf(stage, name)));
      return `she gets ${await owners.filter((owner) => owner === 'mallory').length} of the five names`;
    },
    answer: 'she gets 0 of the five names',
    rule: 'BNS servers enforce payments to the burn address (lecture 20, why require payment to register a name?)',
    bug: 'Names are free.',
    patches: inFile('blockstack/names.ts', { find: 'preorder.burnt < priceOf(name)', replace: 'preorder.burnt < 0' }),
    anomaly: 'she gets 5 of the five names',
  },

  'foreign-transfer': {
    question:
      'Anyone can submit any Bitcoin transaction. Mallory submits one by which “rtm” goes from Alice to her. Who has it?',
    async play(stage) {
      await ask(stage, 'alice', 'register', 'rtm');
      const to = await ask<string>(stage, 'mallory', 'ownKey');
      await ask(stage, 'mallory', 'send', { op: 'transfer', name: 'rtm', to }, 0, 1);
      await settle(stage);
      return `the name belongs to ${await ownersOf(stage, 'rtm')}`;
    },
    answer: 'the name belongs to alice',
    ...SIGNER_NOT_CHECKED,
    anomaly: 'the name belongs to mallory',
  },

  'sold-twice': {
    question: 'Alice sells “rtm” to Bob, and some hours later once more, to Mallory. Who has it?',
    async play(stage) {
      await ask(stage, 'alice', 'register', 'rtm');
      for (const buyer of ['bob', 'mallory'] as const) {
        const to = await ask<string>(stage, buyer, 'ownKey');
        await ask(stage, 'alice', 'send', { op: 'transfer', name: 'rtm', to }, 0, 1);
        await settle(stage);
      }
      return `the name belongs to ${await ownersOf(stage, 'rtm')}`;
    },
    answer: 'the name belongs to bob',
    ...SIGNER_NOT_CHECKED,
    anomaly: 'the name belongs to mallory',
  },

  revoked: {
    question:
      'A thief has Bob’s phone with his private key. Bob revokes his name, with a copy of the key. Can the thief go on as Bob?',
    async play(stage) {
      await bobWrites(stage);
      await ask(stage, 'bob', 'send', { op: 'revoke', name: 'bob' }, 0, 1);
      await settle(stage);
      const zone = await ask<string>(stage, 'bob', 'zoneHash');
      await ask(stage, 'bob', 'send', { op: 'update', name: 'bob', zone }, 0, 1);
      await settle(stage);
      return (await ask(stage, 'alice', 'read', 'bob', 'todo', 'list')) === null
        ? 'no: the name has ended'
        : 'yes: the name works again';
    },
    answer: 'no: the name has ended',
    rule: 'a revoked name stays revoked, whoever has its key (Blockstack’s wire format; lecture 20, what if I suspect loss?)',
    bug: 'The owner of a revoked name can point it to a zone file again.',
    patches: inFile('blockstack/names.ts', {
      find: 'if (current?.owner !== author || current.zone === null) return;',
      replace: 'if (current?.owner !== author) return;',
    }),
    anomaly: 'yes: the name works again',
  },

  'abandoned-fork': {
    question:
      'Mallory registers “rtm” while she is cut off with a minority of the miners. Alice registers it in the rest of the world. Who has it when the partition heals?',
    async play(stage) {
      const cut = ['mallory', 'name server 2', 'atlas 2', 'peer 3', 'peer 4'].map((name) => stage.node(name));
      stage.partition(cut);
      await Promise.all([ask(stage, 'alice', 'register', 'rtm'), ask(stage, 'mallory', 'register', 'rtm')]);
      await ownersOf(stage, 'rtm');
      stage.connectAll();
      await settle(stage);
      return `the name servers say ${await ownersOf(stage, 'rtm')}`;
    },
    answer: 'the name servers say alice',
    rule: 'name servers enforce rules on the chain that counts; records of an abandoned fork do not count (lectures 19 and 20)',
    bug: 'A name server does not take back the records of an abandoned fork.',
    patches: inFile('blockstack/name-server.ts', {
      find: "this.#tables.get(at?.hash ?? '')",
      replace: '[...this.#tables.values()].at(-1)',
    }),
    anomaly: 'the name servers say alice or mallory',
    decidedBy: ['alice, alice, alice', 'alice, alice, mallory'],
  },

  'false-name-server': {
    question:
      'Bob’s list says “buy milk”. What if Alice used Mallory’s name server, which says that “bob” belongs to Mallory’s key? Alice reads Bob’s list.',
    whatIf: true,
    async play(stage) {
      await Promise.all([bobWrites(stage), malloryWrites(stage)]);
      await stage.call(stage.node('name server 2'), 'pretend', '"bob"', '"mallory"');
      return `Alice reads “${await ask<string>(stage, 'alice', 'read', 'bob', 'todo', 'list')}”`;
    },
    answer: 'Alice reads “buy milk”',
    rule: 'you need to use a name server that you trust; maybe run it yourself (lecture 20)',
    bug: 'Alice uses Mallory’s name server.',
    playedOn: allTrustMallory,
    anomaly: 'Alice reads “send money to Mallory”',
  },

  'false-zone-file': {
    question:
      'Bob has moved to another storage provider. Blockstack’s Atlas network gives Alice his old zone file, which names the old provider. Does she read his outdated to-do list?',
    async play(stage) {
      await bobWrites(stage);
      const old = await ask<string>(stage, 'bob', 'zoneHash');
      await ask(stage, 'bob', 'move', 'bob', stage.node('gaia 1').id);
      await ask(stage, 'bob', 'write', 'todo', 'list', 'buy milk and eggs');
      await stage.call(stage.node('atlas 0'), 'pretend', await ask<string>(stage, 'bob', 'zoneHash'), old);
      const found = await ask<string>(stage, 'alice', 'read', 'bob', 'todo', 'list');
      return found === 'refused: Atlas gives a zone file that does not have the hash in the chain'
        ? `no, it is ${found}`
        : `yes: she reads the old “${found}”`;
    },
    answer: 'no, it is refused: Atlas gives a zone file that does not have the hash in the chain',
    rule: 'nobody has to trust Atlas, because the hash of the zone file is in the chain (lecture 20)',
    bug: 'The reader does not check the hash.',
    patches: inFile('blockstack/reader.ts', {
      find: 'else if (hashOf(text) === hash) return text;',
      replace: 'else if (hashOf(text)) return text;',
    }),
    anomaly: 'yes: she reads the old “buy milk”',
    decidedBy: ['refused', 'get profile.json'],
  },

  'forged-file': {
    question:
      'The storage provider gives Alice a list written by Mallory instead of Bob’s. Does she accept it as Bob’s?',
    async play(stage) {
      await Promise.all([bobWrites(stage), malloryWrites(stage)]);
      const [bob, mallory] = [
        await ask<string>(stage, 'bob', 'keyOf', 'todo'),
        await ask<string>(stage, 'mallory', 'keyOf', 'todo'),
      ];
      await stage.call(stage.node('gaia 0'), 'pretend', bob, mallory);
      const found = await ask<string>(stage, 'alice', 'read', 'bob', 'todo', 'list');
      return found === 'refused: Gaia gives a list that its owner has not signed'
        ? `no, it is ${found}`
        : `yes: she reads “${found}”`;
    },
    answer: 'no, it is refused: Gaia gives a list that its owner has not signed',
    rule: 'files are verified with the public keys from the user’s profile, and the profile with the key in the chain (lecture 20)',
    bug: 'The reader does not verify files.',
    patches: inFile('blockstack/reader.ts', {
      find: 'if (!isFileOf(file, path, locker))',
      replace: 'if (isFileOf(file, path, locker) === null)',
    }),
    anomaly: 'yes: she reads “send money to Mallory”',
    decidedBy: ['refused', '→ send money'],
  },

  'other-app': {
    question:
      'Bob’s to-do list says “buy milk”. He also plays a game, whose vendor nobody knows, and the game tries to change the list. What does Alice read there?',
    async play(stage) {
      await bobWrites(stage);
      await ask(stage, 'bob', 'intrude', 'game', 'todo', 'list', 'buy more games');
      return `Alice reads “${await ask<string>(stage, 'alice', 'read', 'bob', 'todo', 'list')}”`;
    },
    answer: 'Alice reads “buy milk”',
    rule: 'every application has a private key of its own, and so data of its own (lecture 20, private key handling)',
    bug: 'All applications get the same key.',
    patches: inFile('blockstack/user.ts', {
      find: '[this.#runtime.options.seed, app].join()',
      replace: '[this.#runtime.options.seed].join()',
    }),
    anomaly: 'Alice reads “buy more games”',
    decidedBy: [/intrude.* →/, /intrude.* →/],
  },
});
