import { known } from '../../base/assert.ts';
import { threeRegions } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import { blocks, company, Person, paidOf, people, peopleWith, viewOf } from './people.ts';

/** Place of the variable in the contract’s storage. */
const ENVELOPE_SLOT = 1;
/** The house’s number. A small one could be found from its hash, by trying. */
const SECRET = '0x9d41c7e2b86f03a5d17c4e98f2b60a3751e8cd04a96b72f3';

/** The house’s numbers. Q bets that they are odd. */
const HOUSE_NUMBERS = [31, 592, 65, 358];
/** Wei of a bet: much more than its gas. */
const STAKE = 1_000_000;

export const ETHEREUM_QUESTIONS = askedAbout(people, threeRegions, {
  'price-promise': {
    question:
      'A shop’s contract promises that its price of 100 only falls, and calls no other contract. Its owner wants 500 from now on. Can the promise be broken?',
    async play(stage) {
      const owner = new Person(stage, 'Y');
      const shop = await owner.deploys('PriceList');
      const next = await owner.deploys('PriceListWithoutPromise');
      await owner.calls({ ...shop, name: 'UpgradeablePriceList' }, 'upgrade', [next.address]);
      await owner.calls({ ...shop, name: 'PriceList' }, 'setPrice', [500]);
      const price = await owner.reads({ ...shop, name: 'PriceList' }, 'price');
      return price === 100 ? 'no: the price is still 100' : `yes: the price is ${price}`;
    },
    answer: 'no: the price is still 100',
    rule: 'the code at an address stays what it is (lecture 21: code is law)',
    bug: 'The contract runs code at an address in its storage, which its owner changes (lecture 21: “indirect branch”).',
    playedOn: peopleWith({ instead: { PriceList: 'UpgradeablePriceList' } }),
    anomaly: 'yes: the price is 500',
    decidedBy: [/upgrade.* →/, /upgrade.* →/],
  },

  'every-node': {
    question:
      'Y writes on a billboard. Each of three nodes runs the contract by itself. Do all of them come to the same state?',
    system: peopleWith({ peers: 3 }),
    async play(stage) {
      const y = new Person(stage, 'Y');
      const board = await y.deploys('Billboard');
      await y.calls(board, 'write', ['Hello'], { value: 1 });
      await blocks(stage, 3);
      const roots = await Promise.all(stage.system.servers.map(async (node) => (await viewOf(stage, node)).stateRoot));
      stage.note(`hashes of the three states: ${roots.map((root) => root.slice(-4)).join(', ')}`);
      return new Set(roots).size === 1 ? 'yes, to the last bit' : 'no: each miner is alone with its chain';
    },
    answer: 'yes, to the last bit',
    rule: 'contracts are deterministic: they see the time of the block, and not the clock of the node (lecture 21, limitations)',
    bug: 'The EVM tells contracts the time by the clock of the node, and clocks differ.',
    patches: inFile(
      'ethereum/apply-transaction.ts',
      { find: 'BigInt(Math.floor(timeMs / 1_000))', replace: 'BigInt(Math.floor(timeMs / 1_000) + CLOCK_ERROR_S)' },
      {
        find: 'function headerFor(',
        replace: 'const CLOCK_ERROR_S = Math.floor(Math.random() * 1_000);\nfunction headerFor(',
      },
    ),
    anomaly: 'no: each miner is alone with its chain',
    decidedBy: ['hashes of', 'hashes of'],
  },

  'gas-left-over': {
    question:
      'Y pays Z, and allows 1,000,000 gas at 1 wei each for it. The payment takes 21,000. What does Y pay for gas?',
    async play(stage) {
      const [y, z] = [new Person(stage, 'Y'), new Person(stage, 'Z')];
      const before = await y.balance();
      await y.pays(z, 500, { gasLimit: 1_000_000 });
      return `${before - 500 - (await y.balance())} wei`;
    },
    answer: '21000 wei',
    rule: 'leftover gas is refunded (lecture 21)',
    bug: 'The sender does not get back what the transaction has not used.',
    patches: inFile('ethereum/apply-transaction.ts', {
      remove: 'await state.pay(from, (gasLimit - receipt.gasUsed) * gasPrice);',
    }),
    anomaly: '1000000 wei',
  },

  'endless-loop': {
    question: 'Q calls a contract that loops forever, with 100,000 gas at 1 wei each. What does Q pay?',
    async play(stage) {
      const q = new Person(stage, 'Q');
      const loop = await q.deploys('ShareholderThatLoops');
      const before = await q.balance();
      const { error } = await q.calls(loop, 'take', [], { gasLimit: 100_000 });
      return `${before - (await q.balance())} wei (${error})`;
    },
    answer: '100000 wei (out of gas)',
    rule: 'gas is paid for what was computed, also when the transaction is aborted (lecture 21: Turing-complete, hence gas)',
    bug: 'An aborted transaction costs nothing.',
    patches: inFile('ethereum/apply-transaction.ts', {
      find: 'const receipt = await runMessage(machine, { ...transaction, from });',
      replace:
        'const ran = await runMessage(machine, { ...transaction, from });\nconst receipt = { ...ran, gasUsed: ran.error === null ? ran.gasUsed : 0 };',
    }),
    anomaly: '0 wei (out of gas)',
  },

  'out-of-gas': {
    question:
      'A contract pays dividends to three shareholders, one after the other. The gas runs out at the third. Who has been paid?',
    async play(stage) {
      const { y, dividends, holders } = await company(stage, ['Shareholder', 'Shareholder', 'Shareholder']);
      const { error } = await y.calls(dividends, 'pay', [10], { gasLimit: 120_000 });
      return `${await paidOf(y, holders)} of three (${error})`;
    },
    answer: '0 of three (out of gas)',
    rule: 'a transaction that runs out of gas is aborted, and all that it has written is undone (lecture 21)',
    bug: 'The EVM stops, and leaves the state as it is.',
    patches: inFile('ethereum/world-state.ts', {
      find: 'return createEVM({ common: COMMON, stateManager: this.accounts, blockchain });',
      replace:
        'return createEVM({ common: COMMON, stateManager: this.accounts, blockchain }).then((evm) => { evm.journal.revert = () => evm.journal.commit(); return evm; });',
    }),
    anomaly: '2 of three (out of gas)',
  },

  'callee-fails': {
    question:
      'A contract pays dividends to three shareholders, without try/catch. The second one is a contract that divides by zero when it is paid. How many get their dividends?',
    async play(stage) {
      const { y, dividends, holders } = await company(stage, ['Shareholder', 'ShareholderThatDivides', 'Shareholder']);
      const { error } = await y.calls(dividends, 'pay', [10], { gasLimit: 300_000 });
      return `${await paidOf(y, holders)} of three (${error ?? 'all went well'})`;
    },
    answer: '0 of three (division by zero)',
    rule: 'an error in a called contract bubbles up, and the whole transaction is aborted (lecture 21)',
    bug: 'The contract makes a low-level call, and does not check whether it succeeded.',
    playedOn: peopleWith({ instead: { Dividends: 'BlindDividends' } }),
    anomaly: '2 of three (all went well)',
  },

  'try-catch': {
    question:
      'One of three shareholders is a contract that divides by zero when it is paid. Can the others still get their dividends?',
    system: peopleWith({ instead: { Dividends: 'PatientDividends' } }),
    async play(stage) {
      const { y, dividends, holders } = await company(stage, ['Shareholder', 'ShareholderThatDivides', 'Shareholder']);
      await y.calls(dividends, 'pay', [10], { gasLimit: 300_000 });
      const paid = await paidOf(y, holders);
      return paid === 2 ? 'yes: the other two are paid' : `no: ${paid} are paid`;
    },
    answer: 'yes: the other two are paid',
    rule: 'with try/catch, only the changes of the failing contract are undone (lecture 21)',
    bug: 'The contract does not catch the error.',
    playedOn: people,
    anomaly: 'no: 0 are paid',
  },

  'callee-out-of-gas': {
    question:
      'A contract pays dividends to three shareholders, gives each call a gas limit, and catches errors. The second one loops until its gas is used up. Do the others get their dividends?',
    system: peopleWith({ instead: { Dividends: 'ThriftyDividends' } }),
    async play(stage) {
      const { y, dividends, holders } = await company(stage, ['Shareholder', 'ShareholderThatLoops', 'Shareholder']);
      const { error } = await y.calls(dividends, 'pay', [10], { gasLimit: 300_000 });
      return error === null ? `yes, ${await paidOf(y, holders)} of three` : `no: ${error}`;
    },
    answer: 'yes, 2 of three',
    rule: 'a call may have a gas limit of its own (lecture 21)',
    bug: 'The contract gives the shareholder all gas, and has too little left to go on.',
    playedOn: peopleWith({ instead: { Dividends: 'PatientDividends' } }),
    anomaly: 'no: out of gas',
  },

  'token-from-nothing': {
    question: 'Q has no tokens, and sends one to Z. How many tokens does Q have then?',
    async play(stage) {
      const [y, z, q] = [new Person(stage, 'Y'), new Person(stage, 'Z'), new Person(stage, 'Q')];
      const token = await y.deploys('Token', [1_000]);
      await q.calls(token, 'transfer', [await z.address(), 1], { gasLimit: 100_000 });
      const tokens = String(await q.reads(token, 'balanceOf', await q.address()));
      return tokens === '0' ? 'still none' : `a number with ${tokens.length} digits`;
    },
    answer: 'still none',
    rule: 'a number that would be below zero aborts the transaction (Solidity since 0.8)',
    bug: 'The contract computes without that check, as all contracts did before.',
    playedOn: peopleWith({ instead: { Token: 'TokenUnchecked' } }),
    anomaly: 'a number with 78 digits',
    decidedBy: [/transfer.* →/, /transfer.* →/],
  },

  allowance: {
    question:
      'Y has allowed Q to take 100 tokens, and replaces that allowance by one of 50. Q sees the transaction coming, and is quick. How many tokens can Q take?',
    whatIf: true,
    async play(stage) {
      const [y, q] = [new Person(stage, 'Y'), new Person(stage, 'Q')];
      const token = await y.deploys('Token', [1_000]);
      const [from, to] = [await y.address(), await q.address()];
      await y.calls(token, 'approve', [to, 100]);
      await Promise.all([
        y.calls(token, 'changeAllowance', [to, 100, 50], { gasLimit: 100_000 }),
        q.calls(token, 'transferFrom', [from, to, 100], { gasLimit: 100_000, gasPrice: 2 }),
      ]);
      await q.calls(token, 'transferFrom', [from, to, 50], { gasLimit: 100_000 });
      return `${await q.reads(token, 'balanceOf', to)} tokens`;
    },
    answer: '100 tokens',
    rule: 'transactions are public before they run, so a change names the value that it expects (lecture 21, front-running; EIP-20, approve)',
    bug: 'The new allowance replaces the old one, even if that has been used.',
    playedOn: peopleWith({ instead: { Token: 'TokenWithRace' } }),
    anomaly: '150 tokens',
    decidedBy: [/changeAllowance.* →/, /changeAllowance.* →/],
  },

  'private-variable': {
    question:
      'A casino keeps the number on which the next bet is won in a variable that is not public. Can Q know the number before the bet?',
    whatIf: true,
    async play(stage) {
      const [house, q] = [new Person(stage, 'Y'), new Person(stage, 'Q')];
      const casino = await house.deploys('Casino', [], { value: 1_000 });
      await house.calls(casino, 'offer', [await house.reads(casino, 'seal', SECRET)]);
      const word = await q.looksInto(casino, ENVELOPE_SLOT);
      return BigInt(word) === BigInt(SECRET)
        ? 'yes: a node has the whole state, and shows it'
        : 'no: the state has only its hash';
    },
    answer: 'no: the state has only its hash',
    rule: 'there is no secret data on a blockchain, so a contract keeps only the hash of a long random number (lecture 21, limitations)',
    bug: 'The contract keeps the number itself, and not its hash.',
    playedOn: peopleWith({ instead: { Casino: 'CasinoWithOpenEnvelope' } }),
    anomaly: 'yes: a node has the whole state, and shows it',
    decidedBy: [/storage.* →/, /storage.* →/],
  },

  'random-number': {
    question:
      'What if a casino flipped its coin by the time of the block? Q’s friend is a miner, and puts Q’s bets into its own blocks. How many of four bets does Q win?',
    whatIf: true,
    system: peopleWith({ insiderShare: 0.5 }),
    async play(stage) {
      const [house, q] = [new Person(stage, 'Y'), new Person(stage, 'Q')];
      const casino = await house.deploys('Casino', [], { value: 100 * STAKE });
      const before = await q.balance(casino.address);
      for (const number of HOUSE_NUMBERS) {
        await house.calls(casino, 'offer', [await house.reads(casino, 'seal', number)]);
        const bet = await q.signs(casino, 'bet', [true], { value: STAKE, gasLimit: 200_000 });
        await stage.call(stage.node('insider'), 'bet', bet);
        while (!(await q.isConfirmed(bet))) await blocks(stage, 1);
        await house.calls(casino, 'open', [number], { gasLimit: 200_000 });
      }
      const won = (before - (await q.balance(casino.address))) / STAKE;
      return `${(HOUSE_NUMBERS.length + won) / 2} of four`;
    },
    answer: '2 of four',
    rule: 'randomness from a block is under the control of its miner, so the house commits to a number before the bet (lecture 21)',
    bug: 'The time of the block decides, and the miner chooses a time at which Q wins.',
    playedOn: peopleWith({ insiderShare: 0.5, instead: { Casino: 'CasinoByClock' } }),
    anomaly: '4 of four',
  },

  'front-running': {
    question:
      'A contract gives a name to the first who registers it. Y sends a registration of “hamburger”. The miner of the next block sees the transaction, and wants the name, too. Who gets it?',
    whatIf: true,
    system: peopleWith({ peers: 2, insiderShare: 0.9 }),
    async play(stage) {
      const y = new Person(stage, 'Y');
      const names = await y.deploys('NameService');
      await stage.call(stage.node('insider'), 'overtake', names.address);
      const salt = `0x${'5a'.repeat(32)}`;
      const hidden = await y.reads(names, 'hide', 'hamburger', salt, await y.address());
      await y.calls(names, 'reserve', [hidden]);
      const { error } = await y.calls(names, 'register', ['hamburger', salt], { gasLimit: 200_000 });
      return error === null ? 'Y gets the name' : `the miner: Y hears that ${error}`;
    },
    answer: 'Y gets the name',
    rule: 'a name is reserved by its hash, which tells nobody the name (lectures 20 and 21, front-running)',
    bug: 'Names are registered without a reservation, first come, first served.',
    playedOn: peopleWith({ peers: 2, insiderShare: 0.9, instead: { NameService: 'HastyNameService' } }),
    anomaly: 'the miner: Y hears that the name is taken',
  },

  're-entrancy': {
    question:
      'A bank’s Withdraw() pays first, and then sets the balance to 0. Y and Z have 300 wei each in it. Q’s contract puts in 100 and withdraws; whenever it is paid, it withdraws again. How much does it get?',
    whatIf: true,
    async play(stage) {
      const [y, z, q] = [new Person(stage, 'Y'), new Person(stage, 'Z'), new Person(stage, 'Q')];
      const bank = await y.deploys('Bank');
      await Promise.all([y, z].map((person) => person.calls(bank, 'deposit', [], { value: 300 })));
      const thief = await q.deploys('Thief', [bank.address]);
      await q.calls(thief, 'steal', [], { value: 100 });
      return `${await q.balance(thief.address)} wei, and ${await q.balance(bank.address)} are left in the bank`;
    },
    answer: '100 wei, and 600 are left in the bank',
    rule: 'a contract changes its state before it pays, because to pay a contract is to call it (lecture 21, re-entrancy)',
    bug: 'The bank pays first, and then sets the balance to 0, as Withdraw() in the lecture.',
    playedOn: peopleWith({ instead: { Bank: 'CarelessBank' } }),
    anomaly: '700 wei, and 0 are left in the bank',
  },

  'flash-loan': {
    question:
      'Q’s contract takes a flash loan of 1000 wei, without any security, and does not pay it back. What has the lender lost?',
    async play(stage) {
      const [y, q] = [new Person(stage, 'Y'), new Person(stage, 'Q')];
      const lender = await y.deploys('FlashLender', [], { value: 1_000 });
      const borrower = await q.deploys('Defaulter');
      await q.calls(lender, 'lend', [borrower.address]);
      return `the lender has lost ${1_000 - (await y.balance(lender.address))} wei`;
    },
    answer: 'the lender has lost 0 wei',
    rule: 'a transaction that fails has never happened, so a loan that is not paid back within it was never given (lecture 21, flash loans)',
    bug: 'The lender does not check that the loan was repaid.',
    playedOn: peopleWith({ instead: { FlashLender: 'TrustingLender' } }),
    anomaly: 'the lender has lost 1000 wei',
    decidedBy: [/lend, .* →/, /lend, .* →/],
  },

  'signed-once': {
    question: 'Y signs a payment of 100 wei to Z. Z sends it again when it is in the chain. What does Z get?',
    async play(stage) {
      const [y, z] = [new Person(stage, 'Y'), new Person(stage, 'Z')];
      const before = await z.balance();
      const payment = await y.signsPayment(z, 100);
      await z.sends(payment);
      await blocks(stage, 4);
      const refusal = await z.sends(payment);
      await blocks(stage, 4);
      return (await z.balance()) - before === 100 ? `100 wei: ${refusal}` : '100 wei in every block';
    },
    answer: '100 wei: the sender’s transaction with this nonce has been made',
    rule: 'a transaction has a number, the nonce, and counts once',
    bug: 'Nobody compares the nonce with the number of transactions that the sender has made.',
    patches: inFile('ethereum/apply-transaction.ts', {
      find: "if (nonce < account.nonce) throw new Rejected('the sender’s transaction with this nonce has been made');",
      replace: 'void nonce;',
    }),
    anomaly: '100 wei in every block',
    decidedBy: ['send(payment) →', 'send(payment) →'],
  },

  reorganisation: {
    question:
      'Y calls an Ethereum contract, but the block with that call is in a fork that loses. Y’s wallet wants six confirmations. Does it report a success that does not last?',
    system: peopleWith({ peers: 3, confirmations: 6 }),
    async play(stage) {
      const [y, z] = [new Person(stage, 'Y'), new Person(stage, 'Z')];
      const board = await z.deploys('Billboard');
      stage.partition([stage.node('peer 0'), stage.node('Y')]);
      let told = 'no: the wallet never reports a success';
      void y.calls(board, 'write', ['Eat at Y’s'], { value: 5, gasLimit: 300_000 }).then(({ error }) => {
        if (error === null) told = 'yes: Y is told so, and then the text is gone';
      });
      await blocks(stage, 3);
      void z.calls(board, 'write', ['Eat at Z’s'], { value: 10, gasLimit: 300_000 });
      await blocks(stage, 2);
      stage.connectAll();
      await blocks(stage, 8);
      return (await z.reads(board, 'message')) === 'Eat at Z’s' ? told : 'no: the text of Y stays';
    },
    answer: 'no: the wallet never reports a success',
    rule: 'a block may be abandoned with all that its contracts did, so one waits for some more blocks (lecture 19)',
    bug: 'Y’s wallet believes the first block.',
    playedOn: peopleWith({ peers: 3 }),
    anomaly: 'yes: Y is told so, and then the text is gone',
    decidedBy: [/Eat at Y’s.* →/, /Eat at Y’s.* →/],
  },

  'gas-price': {
    question:
      'Blocks are full. Y asks first and offers 1 wei for a unit of gas, Z asks later and offers 2. Whose transaction comes first?',
    system: peopleWith({ maxBlockGas: 30_000 }),
    async play(stage) {
      const order: string[] = [];
      const asks = async (person: Person, who: string, i: number) => {
        await stage.sleep(1_000 * i);
        await person.pays(person, 1, { gasLimit: 21_000, gasPrice: i + 1 });
        order.push(who);
      };
      await Promise.all([
        asks(new Person(stage, 'Y'), 'Y, who asked first', 0),
        asks(new Person(stage, 'Z'), 'Z, who pays more', 1),
      ]);
      return known(order[0], 'payment in a block');
    },
    answer: 'Z, who pays more',
    rule: 'miners take first what pays best, so the price of gas follows the demand (lecture 21, how do you choose a gas price?)',
    bug: 'Miners take transactions in the order of their arrival.',
    patches: inFile('ethereum/mempool.ts', { find: 'priceOf(each) > priceOf(best) ? each : best', replace: 'best' }),
    anomaly: 'Y, who asked first',
  },

  'gas-limit': {
    question:
      'A wallet has to name a gas limit before a call runs. What if it always named 60,000, about three plain payments? Y writes a text on a billboard. Does the gas suffice?',
    whatIf: true,
    async play(stage) {
      const y = new Person(stage, 'Y');
      const board = await y.deploys('Billboard');
      const { error } = await y.calls(board, 'write', ['Eat at Y’s'], { value: 5 });
      return error === null ? 'yes: the wallet has tried the call out before' : `no: ${error}`;
    },
    answer: 'yes: the wallet has tried the call out before',
    rule: 'a wallet estimates the gas from the state of the system now (lecture 21, how do you choose a gas limit?)',
    bug: 'The wallet allows 60,000 gas for any call.',
    patches: inFile('ethereum/wallet.ts', {
      find: 'Math.ceil((await this.#tryOut({ to, value, data, confirmations: 1 })).gasUsed * 1.5)',
      replace: '(to === null ? 1_000_000 : 60_000)',
    }),
    anomaly: 'no: out of gas',
  },
});
