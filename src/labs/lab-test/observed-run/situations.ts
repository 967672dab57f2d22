import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { refusedRequest } from './refused-request.ts';

/** Rare situations, which bugs hide behind. */
const SITUATIONS = [
  'leader changes',
  'leaders deposed',
  'conflicting logs',
  'refused votes',
  'snapshots installed',
  'duplicate requests',
  'crashes',
  'restarts with state',
  'wrong leader replies',
] as const;

/** The number of times that each rare situation came up in a run. */
export type Situations = Record<(typeof SITUATIONS)[number], number>;

/** Counts rare situations as far as they can be seen from outside, in the vocabulary of the paper and the labs. */
export class SituationCounter implements Observer {
  readonly counts = Object.fromEntries(SITUATIONS.map((name) => [name, 0])) as Situations;
  readonly #leaders = new Set<SimNode>();

  onBoot(node: SimNode): void {
    if (node.incarnation > 1 && node.disk.state !== '') this.counts['restarts with state']++;
  }

  onStop(node: SimNode): void {
    this.counts.crashes++;
    if (this.#leaders.delete(node)) this.counts['leaders deposed']++;
  }

  onRole(node: SimNode, _term: number, isLeader: boolean): void {
    if (isLeader && !this.#leaders.has(node)) {
      this.#leaders.add(node);
      this.counts['leader changes']++;
    } else if (!isLeader && this.#leaders.delete(node)) {
      this.counts['leaders deposed']++;
    }
  }

  onArrival(rpc: Rpc): void {
    if (rpc.isDuplicate) this.counts['duplicate requests']++;
  }

  onReply({ method }: Rpc, value: string): void {
    const refused = refusedRequest(method, value);
    if (refused !== undefined) this.counts[refused === 'AppendEntries' ? 'conflicting logs' : 'refused votes']++;
    else if (value.includes('rongLeader') || value.includes('rongGroup')) this.counts['wrong leader replies']++;
  }

  onApplySnapshot(): void {
    this.counts['snapshots installed']++;
  }
}
