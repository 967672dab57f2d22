import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { replication } from '../contract/replicated.ts';
import type { FinalPhase } from '../lab-test/final-phase.ts';
import type { Cluster } from './cluster.ts';
import { repair, type ServerGroup } from './server-group.ts';

/** The questions at the end of a test, about everything that was acknowledged in it. */
export interface Inquiry<Question> {
  groups: readonly ServerGroup[];
  /** The client that asks, which has taken no part in the test; absent: the test asks the servers itself. */
  client?: SimNode;
  questions: readonly Question[];
  /** Throws when no answer comes. @param present the servers that can be reached. */
  ask(question: Question, present: readonly SimNode[]): Promise<unknown>;
}

/**
 * Asks a replicated service for its data while a minority of each group is cut off from everybody, and again with other
 * minorities, until every server has been away. The leaders go last, and all questions are asked then: their
 * successors have answered none so far.
 */
export async function askWithoutMinorities<Question>(
  cluster: Cluster,
  phase: FinalPhase,
  { groups, client, questions, ask }: Inquiry<Question>,
): Promise<void> {
  const { world, random } = cluster;
  repair(cluster, groups);
  if (questions.length === 0) return;
  let replies = 0;
  let repliesAmongServers = 0;
  const servers = groups.flatMap((group) => group.servers);
  const silence = {
    kind: 'not-replicated',
    servers: servers.map(({ spec }) => spec.name),
    since: world.event,
  } as const;
  world.observers.add({
    onReply({ from, to }) {
      if (from === client && servers.includes(to)) replies++;
      if (servers.includes(from) && servers.includes(to)) repliesAmongServers++;
    },
  });
  const minorities = groups.map(minoritiesOf);
  for (let turn = Math.max(...minorities.map(({ length }) => length)) - 1; turn >= 0; turn--) {
    const away = minorities.flatMap((ofGroup) => ofGroup[turn] ?? []);
    const names = away.map(({ spec }) => spec.name).join(', ');
    const reached = client === undefined ? servers : [...servers, client];
    const present = servers.filter((server) => !away.includes(server));
    phase.stage(`a new client reads the acknowledged writes, with ${names} unreachable`);
    cluster.separate(client === undefined ? present : [...present, client], away);
    for (const question of turn === 0 ? questions : [random.pick(questions)]) await ask(question, present);
    cluster.separate(reached);
    if (client === undefined || replies > 0) continue;
    cluster.fail(replication, { ...silence, client: client.spec.name });
  }
  // The harness sees no entries of a Raft outside the lab's own module, but it sees its messages.
  if (repliesAmongServers > 0 || groups.some((group) => group.log.lastIndex > 0 || group.servers.length < 3)) return;
  cluster.fail(replication, silence);
}

/** Divides a group into the largest possible minorities. The leader is in the first one. */
function minoritiesOf({ servers, shownLeader: leader, random }: ServerGroup): SimNode[][] {
  const size = Math.floor((servers.length - 1) / 2);
  const left = random.shuffle(servers).sort((a, b) => Number(b === leader) - Number(a === leader));
  return size === 0 ? [] : Array.from({ length: Math.ceil(servers.length / size) }, () => left.splice(0, size));
}
