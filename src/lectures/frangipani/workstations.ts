import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Stage } from '../stage.ts';

/** Time after which a lock server takes a silent workstation for dead, with some time to spare, ms. */
export const LEASE_OVER_MS = 3_000;

export function workstationsOf(stage: Stage): [ws1: SimNode, ws2: SimNode, ws3: SimNode, ws4: SimNode] {
  const [WS1, WS2, WS3, WS4] = stage.system.clients as [SimNode, SimNode, SimNode, SimNode];
  const running = (program: string) => stage.system.servers.filter(({ spec }) => spec.program === program);
  stage.name({ WS1, LS: running('lock-server'), Petal: running('petal'), WS2, WS3, WS4 });
  return [WS1, WS2, WS3, WS4];
}

/** The names in a directory as `ls` prints them. */
export async function ls(stage: Stage, workstation: SimNode, path: string): Promise<string> {
  const names = await stage.call<string[] | null>(workstation, 'list', path);
  return names?.join(', ') || 'nothing';
}

/** The result of a call, or `no answer` when others would long have gone on. */
export function inTime(stage: Stage, seen: Promise<string>): Promise<string> {
  return Promise.race([seen, stage.sleep(5_000).then(() => 'no answer')]);
}

/** Lets nothing of a workstation reach a pair of Petal's servers any more. */
export function cutFromPair(stage: Stage, workstation: SimNode, pair: number): void {
  const to = [`petal ${pair}a`, `petal ${pair}b`].map((name) => stage.node(name).id);
  stage.faults.inject({ kind: 'cut', from: [workstation.id], to, isCut: true });
}

/** Gives the first servers of Petal's pairs a lane, and the second ones another. */
export function namePetalServers(stage: Stage): void {
  const side = (letter: string) => [stage.node(`petal 0${letter}`), stage.node(`petal 1${letter}`)];
  stage.name({ S1: side('a'), S2: side('b') });
}
