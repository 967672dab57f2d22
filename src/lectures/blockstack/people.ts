import { known } from '../../base/assert.ts';
import { blocks } from '../bitcoin/people.ts';
import type { LectureSystem } from '../compare/system.ts';
import { addBlockstack, blockstack } from '../compare/systems/blockstack.ts';
import type { Stage } from '../stage.ts';

const USERS = ['alice', 'bob', 'mallory'] as const;
type Name = (typeof USERS)[number];

function peopleWith(serverOf?: (user: number) => number): LectureSystem {
  return {
    id: 'blockstack',
    title: 'Blockstack',
    programs: blockstack.programs,
    deploy: (deployment) => addBlockstack(deployment, USERS, serverOf),
  };
}

/** Everybody trusts another name server. That of Mallory is `name server 2`. */
export const people = peopleWith();
export const allTrustMallory = peopleWith(() => 2);

/** Directs a user's software. */
export async function ask<T = void>(stage: Stage, who: Name, method: string, ...args: unknown[]): Promise<T> {
  if (stage.names.size === 0) nameParties(stage);
  return (await stage.call<T>(stage.node(who), method, ...args)) as T;
}

/** Waits until all that has been sent is confirmed, with some luck to spare. */
export function settle(stage: Stage): Promise<void> {
  return blocks(stage, 15);
}

/** The owner of a name according to each of the three name servers. */
export async function ownersOf(stage: Stage, name: string): Promise<string> {
  const keys = await Promise.all(USERS.map((who) => ask<string>(stage, who, 'ownKey')));
  const found = await Promise.all(USERS.map((who) => ask<{ owner: string } | null>(stage, who, 'lookup', name)));
  const owners = found.map((each) =>
    each === null ? 'nobody' : known(USERS[keys.indexOf(each.owner)], `user with the key ${each.owner}`),
  );
  stage.note(`the name servers say that ${name} belongs to ${owners.join(', ')}`);
  return [...new Set(owners)].join(' or ');
}

/** A record that waits for a block. */
export interface Waiting {
  op: string;
  commitment: string;
  name: string;
  salt: string;
}

/** A waiting record of that kind. Every Bitcoin peer shows such records, also Alice's name server. */
export async function seenByMallory(stage: Stage, op: string): Promise<Waiting> {
  for (;;) {
    const waiting = await ask<Waiting[]>(stage, 'mallory', 'waiting', stage.node('name server 0').id);
    const found = waiting.find((record) => record.op === op);
    if (found !== undefined) return found;
    await stage.sleep(100);
  }
}

/** Bob registers his name, and writes a to-do list, which his friends read with an application of their own. */
export async function bobWrites(stage: Stage): Promise<void> {
  await ask(stage, 'bob', 'register', 'bob');
  await ask(stage, 'bob', 'write', 'todo', 'list', 'buy milk');
}

/** Mallory has the same, with another list. */
export async function malloryWrites(stage: Stage): Promise<void> {
  await ask(stage, 'mallory', 'register', 'mallory');
  await ask(stage, 'mallory', 'write', 'todo', 'list', 'send money to Mallory');
}

function nameParties(stage: Stage): void {
  const people = { Alice: stage.node('alice'), Bob: stage.node('bob'), Mallory: stage.node('mallory') };
  stage.name({
    ...people,
    BNS: stage.running('nameServer'),
    Atlas: stage.running('atlas'),
    Gaia: stage.running('gaia'),
  });
}
