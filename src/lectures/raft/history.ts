import { checkClaim } from '../compare/claims.ts';
import type { Measured } from '../compare/measurements.ts';
import type { DeployedLectureSystem, LectureSystem } from '../compare/system.ts';
import type { Stage } from '../stage.ts';
import { Group } from './group.ts';

/** The moment at which a wrong definition of linearizability lets every operation take effect. */
type Moment = 'callAtMs' | 'returnAtMs';

interface Judged extends DeployedLectureSystem {
  moment?: Moment;
}

/** The same system, whose histories are judged by a wrong definition. */
export function judgedAt(moment: Moment, system: LectureSystem): LectureSystem {
  return { ...system, deploy: (deployment, clients): Judged => ({ ...system.deploy(deployment, clients), moment }) };
}

/** Lets clients write and read x, and has the checker of `labs check` judge what they saw. S1 is the leader. */
export class History {
  readonly #stage: Stage;
  readonly group: Group;
  readonly #operations: Measured[] = [];
  readonly #reads: string[] = [];

  private constructor(stage: Stage, group: Group) {
    this.#stage = stage;
    this.group = group;
    for (const name of ['C1', 'C2', 'C3', 'S1', 'S3']) stage.name({ [name]: stage.node(name) });
  }

  /** A history whose picture begins when C1 has written a first value. */
  static async after(stage: Stage, value: string): Promise<History> {
    const history = new History(stage, await Group.ledByS1(stage));
    await history.write('C1', value);
    stage.begin();
    return history;
  }

  async write(client: string, value: string): Promise<void> {
    const callAtMs = this.#stage.world.nowMs;
    await this.group.ask(client, 'put', 'S1', 'x', value);
    await this.#add(callAtMs, 'write', value);
  }

  /** A client that a follower sends away asks the leader. */
  async read(client: string, server = 'S1'): Promise<void> {
    const callAtMs = this.#stage.world.nowMs;
    const first = await this.group.ask(client, 'get', server, 'x');
    const value = first === 'not the leader' ? await this.group.ask(client, 'resend', 'S1') : first;
    this.#reads.push(`Rx${value}`);
    await this.#add(callAtMs, 'read', value);
  }

  /** The verdict, with the reads in the order in which they ended. */
  verdict(): string {
    const { moment }: Judged = this.#stage.system;
    const measured = this.#operations.map((operation) => {
      const atMs = moment && operation[moment];
      return atMs === undefined ? operation : { ...operation, callAtMs: atMs, returnAtMs: atMs };
    });
    const { outcome } = checkClaim('linearizability', { setUp: [], measured, finalReads: [] });
    this.#stage.note(`the checker finds ${outcome === 'ok' ? 'an' : 'no'} order that explains the reads`);
    const history = `the history with ${this.#reads.join(' and then ')}`;
    return outcome === 'ok' ? `yes: ${history} is linearizable` : `no: ${history} is not linearizable`;
  }

  async #add(callAtMs: number, op: 'read' | 'write', value: string): Promise<void> {
    const step = { op, key: 'x', value };
    const client = this.#operations.length;
    const times = { dueAtMs: callAtMs, callAtMs, returnAtMs: this.#stage.world.nowMs };
    this.#operations.push({
      client,
      ...times,
      request: { id: `${client}`, steps: [step] },
      outcome: { status: 'done', accesses: [step] },
    });
    // The next operation begins clearly after this one has ended.
    await this.#stage.sleep(1);
  }
}
