import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { ReplyFlaw } from '../../testkit/lab-test/observations/glomers.ts';
import { formatValue } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import { FORMS, type ReplyForm } from '../../testkit/lab-test/observations/reply-forms.ts';
import { ENVELOPE, isInteger } from '../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { wellFormed } from './contract.ts';
import { type Exchange, seen, shown } from './exchange.ts';

/** Type of a request → the fields of its reply. The reply to any other request may have any fields. */
export type ReplyForms = Readonly<Record<string, ReplyForm>>;

/** @throws PropertyViolated for a reply that Maelstrom's client would refuse. */
export function expectForm(exchange: Exchange, forms: ReplyForms): void {
  const { request, reply } = exchange;
  const form = forms[String(request.type)];
  const refuse = (flaw: ReplyFlaw): never => {
    throw malformedReply(exchange, form ?? {}, flaw);
  };
  if (reply.type !== `${request.type}_ok`) refuse({ flaw: 'type' });
  if (form === undefined) return;
  for (const [field, name] of Object.entries(form)) {
    if (!(field in reply)) refuse({ flaw: 'absent', field });
    if (!FORMS[name].fits(reply[field], request)) refuse({ flaw: 'wrong', field });
  }
  if (reply.msg_id !== undefined && !isInteger(reply.msg_id)) refuse({ flaw: 'id', id: formatValue(reply.msg_id) });
  const extra = Object.keys(reply).find((name) => !ENVELOPE.includes(name) && !Object.hasOwn(form, name));
  if (extra !== undefined) refuse({ flaw: 'unexpected', field: formatValue(extra) });
}

export function malformedReply(exchange: Exchange, form: ReplyForm, flaw: ReplyFlaw): PropertyViolated {
  const evidence = [shown('mistake', exchange)];
  return new PropertyViolated(wellFormed, {
    kind: 'malformed-reply',
    exchange: seen(exchange),
    form,
    ...flaw,
    evidence,
  });
}
