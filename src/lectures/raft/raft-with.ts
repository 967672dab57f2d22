import type { Machine } from '../../harness/machine/machine.ts';
import type { SourcePatch } from '../../runner/submission/source-patch.ts';
import type { LectureSystem } from '../compare/system.ts';
import type { Question } from '../question.ts';

/** Name of a server → the terms of its entries. */
export type Logs = Readonly<Record<string, readonly number[]>>;

interface Settings {
  /** Number of servers, S1, S2 and so on, or the logs with which they begin; three servers by default. */
  servers?: number | Logs;
  /** The term in which the servers begin; by default the highest one in their logs. */
  term?: number;
  /** Election timers go off by themselves. By default only the script starts elections. */
  hasTimers?: boolean;
  /** Number of clients, C1, C2 and so on. With clients, the servers run the key/value service. */
  clients?: number;
  /** Size of Raft's state at which the service takes a snapshot, bytes; by default it takes none. */
  maxRaftState?: number;
  machine?: Machine;
}

/** The reference Raft in a situation from the blackboard. */
export function raftWith({
  servers = 3,
  term,
  hasTimers = false,
  clients = 0,
  maxRaftState = -1,
  machine,
}: Settings): LectureSystem {
  const logs: Logs =
    typeof servers === 'number' ? Object.fromEntries(numbered('S', servers).map((name) => [name, []])) : servers;
  const names = Object.keys(logs);
  const shared = { names, hasTimers, maxRaftState, term: term ?? Math.max(0, ...Object.values(logs).flat()) };
  return {
    id: 'raft',
    title: 'Raft',
    programs: { module: 'raft' },
    deploy(deployment) {
      const ids = deployment.nextIds(names.length);
      const byName = Object.fromEntries(names.map((name, me) => [name, ids[me]]));
      const program = clients > 0 ? 'keyValue' : 'log';
      return {
        servers: names.map((name, me) =>
          deployment.add(name, program, { ...shared, servers: ids, me, log: logs[name] }, me, machine),
        ),
        clients: numbered('C', clients).map((id, i) => deployment.addClient(id, 'client', { id, servers: byName }, i)),
        warmUpMs: 1,
      };
    },
  };
}

function numbered(letter: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);
}

/** The system of a question whose servers begin with these logs, and the figure that shows them. */
export function onLogs(logs: Logs, settings: Settings = {}): Pick<Question, 'system' | 'figure'> {
  const figure = Object.entries(logs).map(([name, terms]) => `${name}: ${terms.join(' ')}`);
  return { system: raftWith({ ...settings, servers: logs }), figure };
}

/** Puts a Raft of `reference/planted-bugs/lectures` in the place of the reference. `bundleSystem` applies its patches. */
export function changedRaft(name: string): SourcePatch[] {
  return [{ file: 'raft/server.ts', find: './homework.ts', replace: `../../labs/changed/${name}.ts` }];
}
