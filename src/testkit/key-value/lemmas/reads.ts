import { mistake, retold } from '../../../failures/obligations/key-event.ts';
import { type Obligation, stepsOf } from '../../../failures/obligations/obligation.ts';
import { groupOf } from '../../../failures/record/raft-calls.ts';
import { showRequest } from '../../../failures/record/requests.ts';
import { READ, type Trail } from '../../../failures/trail/trail.ts';
import { freshReads } from '../../contract/services.ts';

/** A server that is behind answers no read from its own state. */
export const readsThroughLog: Obligation<Trail> = ({ run, question, answer, operation }) => {
  const { to = -1, arrived, replied = 0 } = answer ?? {};
  // A test that objects to any answer from a minority names no step.
  const isUnnamed = question.property === freshReads.name && question.evidence.length === 0;
  const wrong =
    isUnnamed && answer !== undefined
      ? mistake(run, replied, { kind: 'answers-request', request: showRequest(run, answer) })
      : question.evidence.find(({ event, role }) => event === replied && role === 'mistake');
  const isBehind = groupOf(run, to).some((node) =>
    stepsOf(run, node, 0, replied).some(({ applies }) => (applies?.at(-1)?.index ?? 0) > run.appliedAt(to, replied)),
  );
  if (wrong?.action === undefined || arrived !== replied || !isBehind || !READ.test(operation?.method ?? ''))
    return undefined;
  const told = retold(wrong, { kind: 'without-log', action: wrong.action });
  return [{ ...told, rule: 'services.linearizability/read-through-log', method: answer?.name.toLowerCase() }];
};
