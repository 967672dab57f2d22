import { expect, test } from 'vitest';
import { type KeyPair, keyPairOf } from '../../../../reference/systems/bitcoin/keys.ts';
import { signedTransaction, type Transaction } from '../../../../reference/systems/bitcoin/transaction.ts';
import { commitmentTo, NameTable, priceOf } from '../../../../reference/systems/blockstack/names.ts';
import {
  BURN_ADDRESS,
  type NameRecord,
  outputWith,
  recordIn,
} from '../../../../reference/systems/blockstack/record.ts';
import { ask, bobWrites, malloryWrites, people } from '../../../../src/lectures/blockstack/people.ts';
import { onStage, type Stage } from '../../../../src/lectures/stage.ts';

const [alice, bob] = [keyPairOf('alice'), keyPairOf('bob')];

function transactionWith(
  record: NameRecord,
  { author = alice, burn = 0 }: { author?: KeyPair; burn?: number } = {},
  signer = author,
): Transaction {
  const burnt = burn === 0 ? [] : [{ owner: BURN_ADDRESS, amount: burn }];
  return signedTransaction(['coin'], [outputWith(record, author.publicKey, 1), ...burnt], [signer]);
}

/** The owners of names after blocks with these transactions. */
function ownersAfter(...blocks: Transaction[][]): Record<string, string> {
  let table = new NameTable(null);
  const header = { prevHash: '', root: '', timeMs: 0, target: '', nonce: '' };
  for (const [height, transactions] of blocks.entries()) table = table.after({ header, transactions }, height);
  const people = { [alice.publicKey]: 'alice', [bob.publicKey]: 'bob' };
  return Object.fromEntries([...table.names].map(([name, { owner }]) => [name, people[owner] as string]));
}

const claim = (author = alice, burn = priceOf('rtm')) =>
  transactionWith({ op: 'preorder', commitment: commitmentTo('rtm', 'salt', author.publicKey) }, { author, burn });
const reveal = (author = alice, signer = author) =>
  transactionWith({ op: 'register', name: 'rtm', salt: 'salt', zone: '' }, { author }, signer);

test('the rules of names', () => {
  expect(ownersAfter([claim()], [reveal()])).toEqual({ rtm: 'alice' });
  expect(ownersAfter([claim(), reveal()])).toEqual({});
  expect(ownersAfter([], [reveal()])).toEqual({});
  expect(ownersAfter([claim(alice, priceOf('rtm') - 1)], [reveal()])).toEqual({});
  expect(ownersAfter([claim(), claim(bob)], [reveal(bob), reveal()])).toEqual({ rtm: 'bob' });
  expect(ownersAfter([claim()], [reveal(alice, bob)])).toEqual({});
  const gift = transactionWith({ op: 'transfer', name: 'rtm', to: bob.publicKey });
  const theft = transactionWith({ op: 'transfer', name: 'rtm', to: bob.publicKey }, { author: bob });
  expect(ownersAfter([claim()], [reveal()], [gift])).toEqual({ rtm: 'bob' });
  expect(ownersAfter([claim()], [reveal()], [theft])).toEqual({ rtm: 'alice' });
  expect(priceOf('rtm')).toBeGreaterThan(priceOf('robert'));
});

test('what is no record is ignored', () => {
  for (const value of ['', '{', 'null', '{"op":"steal"}', '{"op":"revoke"}', '{"op":"revoke","name":7}']) {
    const output = { owner: alice.publicKey, amount: 1, memo: { register: 'blockstack', value } };
    expect(recordIn(signedTransaction(['coin'], [output], [alice]))).toBeUndefined();
  }
});

/** Keys of Bob and of Mallory: of their names, and of their to-do lists. */
async function keysOf(stage: Stage, ...question: [method: string, app?: string]): Promise<[string, string]> {
  return [await ask<string>(stage, 'bob', ...question), await ask<string>(stage, 'mallory', ...question)];
}

test('what each liar on the way to another user’s file can do', async () => {
  const read = await onStage(people, async (stage) => {
    await Promise.all([bobWrites(stage), malloryWrites(stage)]);
    const readList = () => ask<string | null>(stage, 'alice', 'read', 'bob', 'todo', 'list');
    const withLie = async (server: string, text: string, other: string) => {
      await stage.call(stage.node(server), 'pretend', text, other);
      const list = await readList();
      await stage.call(stage.node(server), 'pretend', text, text);
      return list;
    };
    return {
      'nobody lies': await readList(),
      'the name server names another owner': await withLie('name server 0', '"bob"', '"mallory"'),
      'the name server knows no such name': await withLie('name server 0', '"bob"', '"x"'),
      'Gaia gives the list of somebody else': await withLie('gaia 0', ...(await keysOf(stage, 'keyOf', 'todo'))),
      'Gaia gives the profile of somebody else': await withLie('gaia 0', ...(await keysOf(stage, 'ownKey'))),
      'Gaia has no such file': await withLie('gaia 0', '"list"', '"x"'),
      'Gaia gives an old list': await (async () => {
        await readList();
        await stage.call(stage.node('gaia 0'), 'repeatOldAnswers');
        await ask(stage, 'bob', 'write', 'todo', 'list', 'buy milk and eggs');
        return readList();
      })(),
    };
  });
  expect(read).toMatchInlineSnapshot(`
    {
      "Gaia gives an old list": "buy milk",
      "Gaia gives the list of somebody else": "refused: Gaia gives a list that its owner has not signed",
      "Gaia gives the profile of somebody else": "refused: Gaia gives a profile.json that its owner has not signed",
      "Gaia has no such file": null,
      "nobody lies": "buy milk",
      "the name server knows no such name": null,
      "the name server names another owner": "send money to Mallory",
    }
  `);
});
