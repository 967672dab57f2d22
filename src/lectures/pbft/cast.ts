import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** Time after which backups have given up on a primary, ms. */
export const SUSPECTED_MS = 3_000;

/** The replicas, of which R0 is the first primary and R1 the second, and two clients. */
export function castOf(stage: Stage): Record<'R0' | 'R1' | 'R2' | 'last' | 'C1' | 'C2', SimNode> {
  const { servers, clients } = stage.system;
  const [R0, R1, R2] = servers as [SimNode, SimNode, SimNode];
  const [C1, C2] = clients as [SimNode, SimNode];
  stage.name({ C1, ...Object.fromEntries(servers.map((node, i) => [`R${i}`, node])) });
  return { R0, R1, R2, last: known(servers.at(-1), 'last replica'), C1, C2 };
}

/** Lets a replica tell one of the lies of `reference/systems/pbft/lies.ts` from now on. */
export async function corrupt(stage: Stage, replica: SimNode, lie: string): Promise<void> {
  await stage.call(replica, 'lie', lie);
  stage.note(`${stage.names.get(replica)} lies: ${lie}`);
}

export interface ReplicaState {
  view: number;
  executed: number;
  registers: Record<string, string>;
}

export async function inspect(stage: Stage, replica: SimNode): Promise<ReplicaState> {
  return known(await stage.call<ReplicaState>(replica, 'inspect'), `state of ${replica.spec.name}`);
}

/** The primary tells the last backup that number 1 is empty, and the others that it is a write. */
export async function tellTwoExplanations(stage: Stage): Promise<string> {
  const { R0, R1, last, C1 } = castOf(stage);
  stage.leaveOut(/^(commit|reply|request)/);
  await corrupt(stage, R0, 'two stories');
  await stage.write(C1, 'x', '1');
  await stage.sleep(10);
  const states = [await inspect(stage, R1), await inspect(stage, last)];
  const versions = new Set(states.filter(({ executed }) => executed > 0).map(({ registers }) => registers.x));
  return versions.size > 1 ? 'honest replicas execute different things as number 1' : 'only one story is executed';
}
