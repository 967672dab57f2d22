import { field } from '../record/describe-step.ts';
import type { Json } from '../record/recorded-run.ts';
import type { Request } from '../record/requests.ts';
import type { Focus } from '../slice/focus.ts';
import type { Trail } from './trail.ts';

/** A message that carries the key's data between servers or controllers: a request that pushes it, or the reply to a pull. */
export interface Handover {
  request: Request;
  from: number;
  to: number;
  /** The events of its sending and its arrival. */
  left: number;
  came: number;
  text: string;
  /** The field that holds the data. */
  focus: Focus;
}

/** The handovers that have arrived, in the order of sending. */
export function handoversOf({ run, requests, key }: Trail): Handover[] {
  const mark = JSON.stringify(key);
  const carried = requests.flatMap((request): Handover[] => {
    const { from, to, args, value = -1, sent, arrived, replied, returned } = request;
    if (key === undefined || run.isClient(from) || request.key !== undefined) return [];
    const ways = [
      { id: args, from, to, left: sent, came: arrived },
      { id: value, from: to, to: from, left: replied, came: returned },
    ];
    return ways.flatMap(({ id, left, came, ...ends }) => {
      const text = run.record.texts[id] ?? '';
      if (left === undefined || came === undefined || !text.includes(mark)) return [];
      return { request, ...ends, left, came, text, focus: focusOn(run.value(id), mark) };
    });
  });
  return carried.sort((a, b) => a.left - b.left);
}

function focusOn(message: Json, mark: string): Focus {
  const name = Object.keys(message ?? {}).find((each) => JSON.stringify(field(message, each) ?? null).includes(mark));
  return name === undefined ? {} : { field: name };
}
