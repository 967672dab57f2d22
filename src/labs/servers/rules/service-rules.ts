import type { GroupModel } from './group-model.ts';
import type { Message, Step } from './step.ts';

/**
 * A leader answers a client although no majority has confirmed its leadership since the request arrived. That is a reply
 * before the apply, or a read that may be stale. A lease and a duplicate table do the same rightly.
 */
export function checkServiceReply(group: GroupModel, step: Step, request: Message): void {
  const server = group.server(step.node);
  const since = group.arrivals.get(request)?.event;
  if (!server.isLeader || since === undefined || step.applies.length > 0) return;
  const confirmed = [...server.confirmedIn.values()].filter((event) => event > since).length + 1;
  if (confirmed * 2 > group.size) return;
  const what = `answers ${group.name(request.from)}, although only ${confirmed} of ${group.size} servers have confirmed it as leader since the request arrived`;
  group.suspect(step, 'read-through-log', what, { isSure: false });
}
