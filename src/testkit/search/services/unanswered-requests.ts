import { submissionsReturn } from '../../../contract/rsm.ts';
import { evidence } from '../../lab-test/evidence.ts';
import { cut } from '../../lab-test/observations/queries.ts';
import { OpenRequests } from '../../lab-test/open-requests.ts';
import { within } from '../../lab-test/within.ts';
import type { ServerGroup } from '../../servers/server-group.ts';

const PATIENCE_MS = 30_000;

/**
 * Checks that the handlers of clients' requests return. A clerk that gives up on a server hides a call of `submit()`
 * that is blocked for ever. The links of the clients must never be disabled: the network then discards replies unseen.
 *
 * @returns the check. Call it when every server has applied an entry of the latest term.
 */
export function watchUnanswered(group: ServerGroup): () => Promise<void> {
  const open = new OpenRequests(group.world, ({ from }) => !group.servers.includes(from));
  return async () => {
    const answered = new Promise<void>((resolve) => {
      open.onAnswered = resolve;
    });
    if (open.all.size > 0) await within(group.world, PATIENCE_MS, answered);
    const [first] = open.all;
    if (first === undefined) return;
    const [{ from, to, method, deliveredAtMs }, event] = first;
    group.fail(submissionsReturn, {
      kind: 'request-blocked',
      node: to.spec.name,
      from: from.spec.name,
      method: cut(method),
      arrived: event,
      atMs: deliveredAtMs,
      withinMs: PATIENCE_MS,
      evidence: [
        evidence('mistake', { node: to, event }, `gets ${method} from ${from.spec.name}, and does not answer`),
      ],
    });
  };
}
