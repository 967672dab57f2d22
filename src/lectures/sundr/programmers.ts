import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Step } from '../../sdk/baseline.ts';
import type { LectureSystem } from '../compare/system.ts';
import { addUsers, type SundrUser, sundr } from '../compare/systems/sundr.ts';
import type { Stage } from '../stage.ts';

/** The lecture's programmers, who develop a simple O/S. Each owns the files that he or she has made. */
type Name = 'A' | 'B' | 'C';

const OWNS = { ownsNewFiles: true };

function programmersWith(users: readonly SundrUser[], isLog = false): LectureSystem {
  return {
    id: 'sundr',
    title: isLog ? 'the strawman: a signed log' : 'SUNDR',
    programs: sundr.programs,
    deploy: (deployment) => addUsers(deployment, users, { isLog }),
  };
}

export const programmers = programmersWith([
  ['A', OWNS],
  ['B', OWNS],
  ['C', OWNS],
]);

/** The same with the client of C modified: it changes files of others. */
export const modifiedClient = programmersWith([
  ['A', OWNS],
  ['B', OWNS],
  ['C', { changesAnything: true }],
]);

/** The same with a trusted machine that writes the time into a file. */
export const withTimestampBox = programmersWith([
  ['A', OWNS],
  ['B', OWNS],
  ['C', OWNS],
  ['box', {}, 'timestampBox'],
]);

/** The strawman, with the same people. */
export const strawman = programmersWith([['A'], ['B'], ['C']], true);

/** Directs the client of one of the programmers. */
export class Programmer {
  readonly #stage: Stage;
  readonly #client: SimNode;
  readonly #name: Name;

  constructor(stage: Stage, name: Name) {
    this.#stage = stage;
    this.#name = name;
    this.#client = stage.node(name);
  }

  /** @returns what was signed for the operation, or why the client refused it. */
  writes(file: string, text: string): Promise<string> {
    return this.#does({ op: 'write', key: file, value: text });
  }

  /** @returns the texts of the files, with `and` between them, or why the client refused. */
  reads(...files: string[]): Promise<string> {
    return this.#does(...files.map((key): Step => ({ op: 'read', key })));
  }

  async #does(...steps: Step[]): Promise<string> {
    const outcome = await this.#stage.request(this.#client, ...steps);
    if (outcome.status === 'aborted') return `${this.#name} refuses: ${outcome.reason}`;
    const texts = outcome.accesses.map((access) => ('value' in access ? access.value : null) ?? 'no such file');
    return texts.join(' and ');
  }
}

/** The people and their files. C has read both files before the server is taken over. */
export async function begin(stage: Stage): Promise<Record<Name, Programmer>> {
  const people = { A: new Programmer(stage, 'A'), B: new Programmer(stage, 'B'), C: new Programmer(stage, 'C') };
  await people.A.writes('login.c', 'no passwords');
  await people.B.writes('net.c', 'no remote login');
  await people.C.reads('login.c', 'net.c');
  stage.begin();
  return people;
}

/** A adds password protection to login.c, and then B remote login to net.c. */
export async function change({ A, B }: Record<Name, Programmer>): Promise<void> {
  await A.writes('login.c', 'passwords');
  await B.writes('net.c', 'remote login');
}

/** Lets an adversary take over the server, who deceives C about the work of A. */
export async function takeOver(stage: Stage, attack: string): Promise<void> {
  await stage.call(stage.node('server'), 'attack', attack, { victim: 'C', author: 'A' });
  stage.note(`the server attacks: ${attack.replace('-', ' ')}`);
}
