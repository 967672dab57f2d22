import { known } from '../../../base/assert.ts';
import { groupsOf } from '../../../base/group-by.ts';
import type { RecordedMessage, RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { nameOf } from '../../record/describe-step.ts';
import { type Execution, endOf, type Trace } from '../../slice/trace.ts';
import { accessOf, exprsOf, isOperation, operandsOf } from '../../source/syntax.ts';
import { seriesOf } from '../../waits/exchange.ts';
import type { KeyEvent } from '../key-event.ts';
import { firstOf, mistake } from '../obligation.ts';

/** The operations of an RPC handler on one channel, until the handler first blocks or returns. */
interface Use {
  channel: string;
  message: RecordedMessage;
  beginsWithSend: boolean;
  /** Operations in the direction of the first one, minus the others. For a lock: 1 while it is held. */
  depth: number;
  last: Execution;
  isBlocked: boolean;
}

/**
 * The handler that has broken a channel which serves as a lock, if a handler is blocked on that channel at the end. The
 * runtime knows the owners of mutexes only. A channel counts as a lock if all handlers begin with the same operation on it,
 * and some undo that operation.
 */
export function brokenChannelLock(trace: Trace): KeyEvent | undefined {
  const { run } = trace;
  const open = run.record.messages.filter(({ arrived, replied }) => arrived !== undefined && replied === undefined);
  const unanswered = new Set(
    seriesOf(run, open).flatMap(({ end, messages }) => (end === 'unanswered' ? messages : [])),
  );
  return firstOf(new Set([...unanswered].map(({ to }) => to)), (node) => {
    const all = trace.stepsOf(node);
    const steps = all.slice(
      Math.max(
        0,
        all.findLastIndex(({ told }) => told === 'boot'),
      ),
    );
    const channels = groupsOf(
      steps.flatMap((step) => usesIn(trace, step)),
      ({ channel }) => channel,
    );
    return firstOf(channels, (uses) => {
      const isLock =
        uses.every(({ beginsWithSend }) => beginsWithSend === uses[0].beginsWithSend) &&
        uses.some(({ depth }) => depth <= 0);
      const isStuck = ({ channel, message, last }: Use) =>
        unanswered.has(message) &&
        operationOf(trace.lastOfGoroutine(last, endOf(steps.at(-1) ?? last.step)))?.channel === channel;
      return isLock && uses.some(isStuck) ? unbalanced(trace, uses) : undefined;
    });
  });
}

function unbalanced({ run, code }: Trace, uses: readonly Use[]): KeyEvent | undefined {
  const told = ({ last, message, isBlocked }: Use, what: string): KeyEvent => ({
    ...mistake(run, last.step.event, `handles ${nameOf(message)}, and ${what}`, 'release-channel'),
    isOfHandler: true,
    ...(isBlocked
      ? { site: code.siteOf(code.ranIn(last.step)[last.position]!.statement) }
      : { method: nameOf(message).toLowerCase() }),
  });
  const twice = uses.find(({ depth, isBlocked }) => depth < 0 && isBlocked);
  if (twice !== undefined) return told(twice, 'blocks when it releases a channel lock a second time');
  // Handlers take from a queue again and again, but only the last one to get a lock can have kept it.
  const passed = uses.filter(({ message }) => message.replied !== undefined);
  const keeper = passed.find(({ depth, message }) => depth > 0 && message.replied === message.arrived);
  return keeper && keeper === passed.at(-1) ? told(keeper, 'returns without releasing a channel lock') : undefined;
}

function usesIn(trace: Trace, step: RecordedStep): Use[] {
  const message = step.told === 'rpc' ? trace.run.messageOf(step) : undefined;
  if (message === undefined) return [];
  const all = trace.executionsIn(step);
  const begin = all.find(({ stmt }) => stmt.func.name === nameOf(message));
  const own = all.filter((each) => begin && trace.turnAt(each) === trace.turnAt(begin));
  // Of a long step, the record leaves statements out.
  if (own.some(({ position }) => trace.code.ranIn(step)[position]?.gaps)) return [];
  const operations = own.flatMap((execution) => operationOf(execution) ?? []);
  return groupsOf(operations, ({ channel }) => channel).map((group) => {
    const [{ channel, isSend: beginsWithSend }] = group;
    const last = known(group.at(-1), 'operation').execution;
    const depth = group.reduce((sum, { isSend }) => sum + (isSend === beginsWithSend ? 1 : -1), 0);
    return {
      channel,
      message,
      beginsWithSend,
      depth,
      last,
      isBlocked: last === own.at(-1) && message.replied !== step.event,
    };
  });
}

/** A send or a receive outside `select`. */
function operationOf(execution: Execution): { execution: Execution; channel: string; isSend: boolean } | undefined {
  const { stmt } = execution;
  const operation = stmt.kind === 'plain' ? exprsOf(stmt).find((each) => isOperation(each, '<-')) : undefined;
  if (operation === undefined) return undefined;
  const { base, path } = accessOf(operandsOf(operation)[0] ?? operation);
  const isSend = stmt.assignments.some(({ target }) => target === operation);
  return { execution, isSend, channel: path.join('') || base.text };
}
