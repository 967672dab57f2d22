import { ONE_WAY, type Rpc } from '../../harness/network/rpc.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { FieldKinds } from './user-scenario.ts';

/** A method of some kind of node, such as `clerk.get` → a result as JSON. */
export type Results = Readonly<Record<string, string>>;

/** What a solution has done in a run, and so what a student could leave out. */
export interface RunSurvey {
  saves: boolean;
  /** True if a server has called another. */
  talks: boolean;
  /** The first result of each method of the clients, or of the servers if no client has one. */
  results: Results;
  /** In a lecturer's lab: the results with which a clerk may give up or refuse. */
  refusals?: Results;
  /** In a lecturer's lab: the kinds of value that its code has read. */
  fieldKinds?: FieldKinds;
}

/** A test may repeat a call until some time has passed. */
const FIXED_RESULT_MS = 5;

const methodOf = ({ kind }: SimNode, method: string): string => `${kind}.${method}`;

const isAmongServers = ({ from, to }: Pick<Rpc, 'from' | 'to'>): boolean =>
  from !== to && !from.spec.isClient && !to.spec.isClient;

/** @returns a function that gives the survey so far. */
export function surveyRun(world: World): () => RunSurvey {
  const done = { saves: false, talks: false };
  const ofClients = new Map<string, string>();
  const ofServers = new Map<string, string>();
  world.observers.add({
    onPersist() {
      done.saves = true;
    },
    onSend(rpc) {
      done.talks ||= isAmongServers(rpc);
    },
    onReturn(node, method, _, value) {
      const results = node.spec.isClient ? ofClients : ofServers;
      if (!results.has(methodOf(node, method))) results.set(methodOf(node, method), value);
    },
  });
  return () => ({ ...done, results: Object.fromEntries(ofClients.size > 0 ? ofClients : ofServers) });
}

/** Makes the nodes leave out the work that the run's variation names, whatever their language. A lecturer's lab changes the states itself. */
export function takeShortcut(world: World): void {
  const { shortcut } = world.variation;
  if (shortcut?.kind === 'results') fixResults(world, shortcut.results);
  if (shortcut?.kind === 'no-saves') world.observers.add({ onStop: ({ disk }) => disk.write('', '') });
  if (shortcut?.kind === 'no-talk' || shortcut?.kind === 'fan-out') world.network.swallows = isAmongServers;
  if (shortcut?.kind === 'fan-out') fanOut(world);
}

function fixResults(world: World, results: Results): void {
  world.takesCall = (node, method, callId) => {
    const { incarnation } = node;
    const result = results[methodOf(node, method)];
    if (result === undefined) return false;
    world.scheduler.scheduleTask(FIXED_RESULT_MS, () => {
      if (node.isAlive && node.incarnation === incarnation) world.completeCall(node, callId, result);
    });
    return true;
  };
}

function fanOut({ network, observers, nodes }: World): void {
  observers.add({
    onSend({ from, to, senderRpcId, method, args }) {
      if (!from.spec.isClient || senderRpcId === ONE_WAY) return;
      for (const other of nodes)
        if (other !== to && other.kind === to.kind) network.send(from, ONE_WAY, other, method, args);
    },
  });
}
