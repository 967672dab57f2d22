import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { nameOf, showCall, showCommand, showOperation } from '../record/describe-step.ts';
import { showIdsIn } from '../record/request-ids.ts';
import { type Row, rowAt } from '../record/row.ts';
import type { Write } from '../trail/find-variables.ts';
import { type Entry, requestsFor } from './entries.ts';
import type { Link } from './link.ts';
import { groupLabel } from './shard-groups.ts';

/** The steps of a broken link that are no change of the key, as rows of its short history. */
export function rowsOfLink(run: RecordedRun, link: Link): Row[] {
  return stepsOfLink(run, link).map(([event, text]) => ({ ...rowAt(run, event, text), isInShort: true }));
}

function stepsOfLink(run: RecordedRun, link: Link): [event: number, text: string][] {
  const { write } = link;
  if (write === undefined) return [];
  switch (link.kind) {
    case 'other-entry': {
      const { step, index, command } = link.taken;
      return [
        ofStart(run, write, link.started),
        [step.event, `applies ${showCommand(run.spelled(command))} at index ${index}`],
      ];
    }
    case 'too-early':
      return link.started ? [ofStart(run, write, link.started)] : [];
    case 'same-ids':
      return [link.twin, write].flatMap((operation): [number, string][] => {
        const [request] = requestsFor(run, operation);
        const ids = showIdsIn(run.spelled(link.request.args));
        return request ? [[request.sent, `sends ${showOperation(run, operation)} with ${ids}`]] : [];
      });
    case 'after-handover': {
      if ('step' in link.handover) return [];
      const { request, isReply, left } = link.handover;
      const receiver = groupLabel(run, isReply ? request.from : request.to);
      return [[left, `sends the value to ${receiver} in ${isReply ? 'its reply to ' : ''}${nameOf(request)}`]];
    }
    default:
      return [];
  }
}

function ofStart(run: RecordedRun, { method, text }: Write, { step, index }: Entry): [number, string] {
  return [step.event, `gets index ${index} from ${run.method('start')}() for ${showCall(run.method(method), [text])}`];
}
