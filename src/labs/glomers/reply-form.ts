import { wellFormed } from '../../contract/glomers.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { type Exchange, shown } from './exchange.ts';
import { type Body, ENVELOPE, isInteger } from './message.ts';
import { formatBody, formatValue, typeOf } from './words.ts';

/** The values that a field of a reply may have. */
export interface FieldForm {
  /** In words: `a list`. */
  is: string;
  fits(value: unknown, request: Body): boolean;
}

/** Type of a request → the fields of its reply. The reply to any other request may have any fields. */
export type ReplyForms = Readonly<Record<string, Readonly<Record<string, FieldForm>>>>;

export const ANYTHING: FieldForm = { is: 'any value', fits: () => true };
export const INTEGER: FieldForm = { is: 'a whole number', fits: Number.isInteger };
/** Go writes a slice to which nothing was appended as null, and Maelstrom takes that. */
export const LIST: FieldForm = { is: 'a list', fits: (value) => value === null || Array.isArray(value) };

/** @throws PropertyViolated for a reply that Maelstrom's client would refuse. */
export function expectForm(exchange: Exchange, forms: ReplyForms): void {
  const { node, request, reply } = exchange;
  const form = forms[String(request.type)];
  const fields = Object.entries(form ?? {});
  const refuse = (problem: string, hint?: string): never => {
    const wanted = fields.map(([name, { is }]) => `${name} (${is}) and `).join('');
    throw new PropertyViolated(wellFormed, {
      message: `the reply of ${node.spec.name} to ${typeOf(request)} ${problem}`,
      expected: `${request.type}_ok with ${wanted}no other field but in_reply_to and msg_id`,
      actual: formatBody(reply),
      hint,
      evidence: [shown('mistake', exchange)],
    });
  };
  if (reply.type !== `${request.type}_ok`) refuse('has the wrong type', `set the type to ${request.type}_ok`);
  for (const [name, { is, fits }] of fields) {
    if (!(name in reply)) refuse(`lacks the field ${name}`, 'send empty values, too; in Go, omitempty leaves them out');
    if (!fits(reply[name], request)) refuse(`has a wrong field ${name}`, `${name} must be ${is}`);
  }
  if (form !== undefined && reply.msg_id !== undefined && !isInteger(reply.msg_id)) {
    refuse('has a wrong field msg_id', `msg_id must be an integer or absent, but is ${formatValue(reply.msg_id)}`);
  }
  const extra = form && Object.keys(reply).find((name) => !ENVELOPE.includes(name) && !Object.hasOwn(form, name));
  if (extra !== undefined) refuse(`has an unexpected field: ${formatValue(extra)}`);
}
