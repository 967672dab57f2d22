// What the nodes of Gossip Glomers write, and whether they answer.

import { showNumber } from '../../../base/show-number.ts';
import { shownLine } from '../../../base/shown-text.ts';
import { ENVELOPE, isInteger, parseLine } from '../observed-run/maelstrom-message.ts';
import { exchangesOf, linesOf, type WrittenLine } from '../observed-run/recorded-exchanges.ts';
import type { RecordedRun } from '../observed-run/recorded-run.ts';
import type { NodeName, Words } from './kind.ts';
import { formatBody, formatTime, formatValue, typeOf } from './maelstrom-words.ts';
import { stepsOf } from './queries.ts';
import { FORMS, type ReplyForm } from './reply-forms.ts';
import { type FoundExchange, findExchange, kindOfLines, requestsOf, type SeenExchange } from './seen-exchange.ts';
import { SPREADING } from './spreading.ts';
import { WRONG_REPLIES } from './wrong-replies.ts';

/** What is wrong with a node's output. Texts are as people read them. */
export type OutputFlaw =
  | { flaw: 'unended'; sinceMs: number; nowMs: number }
  | { flaw: 'joined' | 'no message' | 'id'; line: string }
  | { flaw: 'field'; line: string; field: string }
  | { flaw: 'sender' | 'receiver'; type: string; name: string; nodes: readonly string[]; services: string[] };

/** The words of a flaw, whose message is the end of the sentence `n0 wrote invalid output: …`. */
export function wordsOfFlaw(seen: OutputFlaw): Words {
  switch (seen.flaw) {
    case 'unended':
    case 'joined':
      return {
        message: 'a message without a newline',
        expected: 'one JSON object on each line',
        actual:
          'line' in seen
            ? seen.line
            : `output at ${formatTime(seen.sinceMs)}, and no newline until ${formatTime(seen.nowMs)}`,
        hint: 'end each message with "\\n": Maelstrom reads nothing until the line is complete',
      };
    case 'no message':
      return {
        message: 'a line that is not a message',
        expected: 'one JSON object on each line, with src, dest and body',
        actual: seen.line || 'an empty line',
        hint: 'standard output is for messages alone: write logs to standard error, and send nothing before init',
      };
    case 'id':
    case 'field':
      return {
        message:
          'field' in seen
            ? `a message with an unexpected field: ${seen.field}`
            : 'a message whose id is not an integer',
        expected: 'src, dest and body, and optionally an integer id',
        actual: seen.line,
        hint: 'put any fields that you add to a message inside its body, not at the top level',
      };
    default: {
      const way = seen.flaw === 'sender' ? 'from' : 'to';
      return {
        message: `a message ${way} a ${seen.flaw} that does not exist`,
        expected: `a node (${formatValue(seen.nodes)}), a client, or one of ${seen.services.join(', ')}`,
        actual: `${seen.type} ${way} ${seen.name}`,
        hint: 'take the names of the nodes from node_id and node_ids in the init message',
      };
    }
  }
}

function hasFlaw(run: RecordedRun, { text = '', message }: WrittenLine, seen: OutputFlaw): boolean {
  if ('name' in seen) {
    const name = seen.flaw === 'sender' ? message?.src : message?.dest;
    const names = [...seen.nodes, ...seen.services, ...exchangesOf(run).map(({ client }) => client)];
    return (
      !!message && typeOf(message.body) === seen.type && formatValue(name) === seen.name && !names.includes(`${name}`)
    );
  }
  if (!('line' in seen) || shownLine(text) !== seen.line) return false;
  const fields = parseLine(text) ?? {};
  if (seen.flaw === 'field') return Object.keys(fields).some((name) => formatValue(name) === seen.field);
  if (seen.flaw === 'id') return 'id' in fields && !isInteger(fields.id);
  return message === undefined && (seen.flaw !== 'joined' || /\}\s*\{/.test(text));
}

/** `id` is the value of `msg_id`. A field is `always null` if it is so in every reply to this type. */
export type ReplyFlaw =
  | { flaw: 'type' }
  | { flaw: 'absent' | 'wrong' | 'unexpected' | 'always null'; field: string }
  | { flaw: 'id'; id: string };

function problemOf(seen: ReplyFlaw, type: string, form: ReplyForm): [problem: string, hint?: string] {
  if (seen.flaw === 'type') return ['has the wrong type', `set the type to ${type}_ok`];
  if (seen.flaw === 'id') return ['has a wrong field msg_id', `msg_id must be an integer or absent, but is ${seen.id}`];
  const { flaw, field } = seen;
  if (flaw === 'absent')
    return [`lacks the field ${field}`, 'send empty values, too; in Go, omitempty leaves them out'];
  if (flaw === 'unexpected') return [`has an unexpected field: ${field}`];
  return [`has a wrong field ${field}`, `${field} must be ${FORMS[form[field] ?? 'anything'].is}`];
}

function isFlawed(run: RecordedRun, { request, reply }: FoundExchange, seen: ReplyFlaw, form: ReplyForm): boolean {
  switch (seen.flaw) {
    case 'type':
      return reply.type !== `${request.type}_ok`;
    case 'id':
      return !isInteger(reply.msg_id) && formatValue(reply.msg_id) === seen.id;
    case 'absent':
      return !(seen.field in reply);
    case 'wrong':
      return !FORMS[form[seen.field] ?? 'anything'].fits(reply[seen.field], request);
    case 'unexpected':
      return Object.keys(reply).some((name) => !ENVELOPE.includes(name) && formatValue(name) === seen.field);
    default:
      return requestsOf(run, String(request.type)).every(
        ({ prompt }) => prompt === undefined || prompt.body.type === 'error' || prompt.body[seen.field] === null,
      );
  }
}

export const GLOMERS = {
  ...WRONG_REPLIES,
  ...SPREADING,

  'invalid-output': kindOfLines<{ node: NodeName; event: number } & OutputFlaw>({
    words(seen) {
      const words = wordsOfFlaw(seen);
      return { ...words, message: `${seen.node} wrote invalid output: ${words.message}` };
    },
    holdsIn(seen, run) {
      const step = stepsOf(run, seen.node).find(({ event }) => event === seen.event);
      const own = linesOf(run).filter((line) => line.step.node === step?.node);
      if (seen.flaw !== 'unended') return own.some((line) => line.step === step && hasFlaw(run, line, seen));
      return step?.observes?.at(-1)?.topic === 'unended' && own.every((line) => line.step.event <= seen.event);
    },
  }),

  'malformed-reply': kindOfLines<{ exchange: SeenExchange; form: ReplyForm } & ReplyFlaw>({
    words(seen) {
      const { node, type, reply } = seen.exchange;
      const actual = reply?.body ?? '';
      if (seen.flaw === 'always null') {
        return {
          message: `every reply to ${type} has null as its ${seen.field}`,
          expected: 'an object, which may be empty',
          actual,
          hint: 'in Go, a nil map is encoded as null in JSON: use map[string]int{}',
        };
      }
      const [problem, hint] = problemOf(seen, type, seen.form);
      const wanted = Object.entries(seen.form).map(([name, form]) => `${name} (${FORMS[form].is}) and `);
      return {
        message: `the reply of ${node} to ${type} ${problem}`,
        expected: `${type}_ok with ${wanted.join('')}no other field but in_reply_to and msg_id`,
        actual,
        hint,
      };
    },
    holdsIn(seen, run) {
      const found = findExchange(run, seen.exchange);
      return found !== undefined && isFlawed(run, found, seen, seen.form);
    },
  }),

  /** `share` is that of the requests which must succeed. Without it, one of this type must. */
  'request-failed': kindOfLines<{ first: SeenExchange; failed: number; requests: number; share?: number }>({
    words({ first: { node, type, request, reply, callAt, returnAt }, failed, requests, share }) {
      const count = share === undefined ? `all ${failed}` : `${failed} of ${requests}`;
      const outcome = reply?.body ?? `no reply within ${formatTime(returnAt - callAt)}`;
      return {
        message: `${node} ${reply ? 'sent an error in reply to' : 'did not answer'} ${type}`,
        expected:
          share === undefined
            ? `at least one ${type} succeeds`
            : share === 1
              ? 'all of these requests succeed'
              : `${showNumber(100 * share)} % of the requests succeed`,
        actual: `${count} failed; the first was ${request} at ${formatTime(callAt)}, which got ${outcome}`,
        hint: reply && 'an error returned by a handler goes to the client: handle it in the node, or retry',
      };
    },
    holdsIn({ first, failed, requests }, run) {
      const [found, all] = [findExchange(run, first), exchangesOf(run)];
      return (
        found !== undefined &&
        (first.reply === undefined || found.reply.type === 'error') &&
        all.length >= requests &&
        all.filter(({ prompt }) => prompt === undefined || prompt.body.type === 'error').length >= failed
      );
    },
  }),

  'reply-loop': kindOfLines<{ node: NodeName; other: NodeName; count: number; last: string }>({
    words: ({ node, other, count, last }) => ({
      message: `${node} and ${other} keep replying to each other’s replies`,
      expected: 'no reply to a message that has in_reply_to',
      actual: `${count} replies in a row, the last one ${last}`,
      hint: 'a message with in_reply_to is a reply: pass it to the code that waits for it, or ignore it',
    }),
    holdsIn({ node, other, count, last }, run) {
      const bounced = linesOf(run).flatMap(({ step, message }) => {
        const from = run.messageOf(step)?.from;
        const isBack = from !== undefined && message?.dest === run.name(from) && [node, other].includes(message.dest);
        return isBack && message.body.in_reply_to !== undefined ? [message.body] : [];
      });
      return bounced.length >= count && bounced.some((body) => formatBody(body) === last);
    },
  }),
};
