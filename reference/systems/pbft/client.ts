import type { NodeRuntime, Program } from 'labs/runtime';
import { type Command, requestsOf } from '../shared/register-machine.ts';
import { within } from '../shared/within.ts';
import { Group, type GroupOptions } from './group.ts';
import { type Message, sign } from './messages.ts';

/** A client that has no result after this time sends its request to all replicas. */
const RETRY_MS = 600;

/** @see Castro & Liskov 1999, section 4.1 */
export function clientProgram(runtime: NodeRuntime<GroupOptions>): Program {
  const { me, replicas } = runtime.options;
  const group = new Group(replicas);
  let view = 0;
  let onReply: ((reply: Message<'Reply'>) => void) | undefined;

  async function submit(command: Command): Promise<string | null> {
    const request = sign({ type: 'Request', ...command }, me);
    const replies = new Map<number, Message<'Reply'>>();
    const agreed = new Promise<string | null>((resolve) => {
      onReply = (reply) => {
        if (reply.client !== me || reply.timestamp !== command.timestamp || !group.isValid(reply)) return;
        replies.set(reply.by, reply);
        const equal = [...replies.values()].filter(({ value }) => value === reply.value);
        if (equal.length <= group.f) return;
        view = Math.min(...equal.map((each) => each.view));
        onReply = undefined;
        resolve(reply.value);
      };
    });
    for (let asked: readonly number[] = [group.primaryOf(view)]; ; asked = replicas) {
      for (const replica of asked) void runtime.rpc(replica, 'Request', request);
      const value = await within(RETRY_MS, agreed);
      if (value !== undefined) return value;
    }
  }

  return { onRpc: (_, reply: Message<'Reply'>) => onReply?.(reply), onCall: requestsOf(me, submit) };
}
