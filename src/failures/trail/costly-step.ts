import { showNumber } from '../../base/show-number.ts';
import { logIsTrimmed, promptReplication, snapshotsOnlyWhenAsked } from '../../contract/replicated.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { cause, msBetween, stepsOf } from '../obligations/obligation.ts';
import { raftVariables } from '../obligations/raft/raft-variables.ts';
import { changeOf } from '../obligations/raft/suspicions.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { asValue, fieldsOf } from '../own-code/variable.ts';
import { raftCalls } from '../record/raft-calls.ts';
import type { Focus } from '../slice/focus.ts';
import { fieldsIn } from '../slice/state.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { exprsOf } from '../source/syntax.ts';
import type { Trail } from './trail.ts';

/** The step that has cost the time or the space which a test has found to be too much. */
export function costlyStep(trail: Trail): KeyEvent[] {
  const { property } = trail.failure;
  if (property === promptReplication.name) return longestPause(trail);
  return property === logIsTrimmed.name ? longestLog(trail) : largestSnapshot(trail);
}

/** The last entries that the server with the largest state has applied. */
function longestLog(trail: Trail): KeyEvent[] {
  const { run, failure } = trail;
  const sizes = run.record.nodes.map((_, node) => run.savedAt(node, failure.event).length);
  const own = stepsOf(run, sizes.indexOf(Math.max(...sizes)));
  const step = own.findLast(({ applies }) => applies !== undefined);
  if (step === undefined) return [];
  const isSaved = own.some(({ event, persists }) => event >= step.event && persists?.some(({ snapshot }) => snapshot));
  const what = `applies index ${run.appliedAt(step.node, step.event)}, and ${isSaved ? 'saves a snapshot, but keeps a long log' : 'saves no snapshot'}`;
  const focus: Focus = isSaved ? { method: 'snapshot' } : { effect: 'compact', missing: { since: step.event - 1 } };
  return [cause(run, step.event, what, focus)];
}

/** The largest of the servers' last snapshots, and the last writer of the largest variable that its service encodes. */
function largestSnapshot({ run, code, failure }: Trail): KeyEvent[] {
  const lasts = run.record.nodes.flatMap((_, node) => {
    const saved = stepsOf(run, node).flatMap(({ event, persists = [] }) =>
      persists.flatMap(({ snapshot = -1 }) => {
        const size = run.record.texts[snapshot]?.length;
        return size ? { node, event, size } : [];
      }),
    );
    return saved.slice(-1);
  });
  const [largest] = lasts.sort((a, b) => b.size - a.size);
  if (largest === undefined) return [];
  const { node, event } = largest;
  if (failure.property === snapshotsOnlyWhenAsked.name)
    return [{ ...cause(run, event, 'saves a snapshot'), effect: 'compact' }];
  const encoded = new Set(code && encodedFields(code));
  const [biggest] = (code === undefined ? [] : fieldsOf(code.variables.at(node, event)))
    .filter(([[root], { writer }]) => root !== '.rf' && !isOfRaft(code?.statementAt(writer.site)))
    .filter(([path, { parts }]) => [...fieldsIn(path), ...(parts?.keys() ?? [])].some((field) => encoded.has(field)))
    .map(([path, variable]) => ({ path, variable, size: JSON.stringify(asValue(variable)).length }))
    .sort((a, b) => b.size - a.size);
  const saving: KeyEvent = { ...cause(run, event, 'saves the largest snapshot'), effect: 'encode' };
  if (biggest?.variable.parts === undefined) return [saving];
  const { path, variable } = biggest;
  const name = `${showPath(path)}, with ${showNumber(variable.parts?.size ?? 0)} elements`;
  const { event: written, site } = variable.writer;
  const writes = { ...cause(run, written, `last changes its largest variable: ${name}`), site };
  return written === event ? [writes] : [writes, saving];
}

/** The fields that the service reads whole where it encodes something, or in the functions that it calls there. */
function encodedFields({ program }: ParsedCode): string[] {
  const encoding = program.stmts.filter((stmt) => !isOfRaft(stmt.func) && program.effectsOf(stmt).includes('encode'));
  const funcs = new Set(encoding.map(({ func }) => func));
  for (const stmt of [...funcs].flatMap(({ stmts }) => stmts))
    for (const callee of program.callsIn(stmt).flatMap((call) => program.calleesOf(stmt, call))) funcs.add(callee);
  const fields = [...funcs]
    .flatMap(({ stmts }) => stmts.flatMap(exprsOf))
    .flatMap((expr) => (expr.kind === 'field' ? expr : []));
  return fields.filter((expr) => !fields.some(({ of }) => of === expr)).map(({ name }) => `.${name}`);
}

/** The longest part of a typical operation in which nothing is on its way. */
function longestPause({ run, requests }: Trail): KeyEvent[] {
  const done = requests.filter(({ returned, err }) => returned !== undefined && err !== 'ErrWrongLeader');
  // The middle of the time, unlike the middle of the list, is likely to fall into a slow operation.
  const middle = done.findLastIndex(
    ({ returned }) =>
      2 * (run.step(returned)?.atMs ?? 0) <= run.record.endMs + (run.step(done[0]?.returned)?.atMs ?? 0),
  );
  const [before, request] = done.slice(Math.min(middle, done.length - 2));
  if (before?.returned === undefined || request?.arrived === undefined || request.replied === undefined) return [];
  const { to, sent, arrived, replied } = request;
  const append = raftCalls(run).find((call) => call.from === to && call.sent >= arrived && call.entries.length > 0);
  const applied = stepsOf(run, to, arrived, replied).findLast(({ applies }) => applies !== undefined)?.event ?? replied;
  const accepted = Math.min(applied, append?.returned ?? applied);
  const pauses = [
    { from: before.returned, until: sent, what: 'sends its next request to the leader', after: 'its last reply' },
    { from: arrived, until: append?.sent ?? arrived, what: 'sends the entry', after: 'the request' },
    { from: accepted, until: applied, what: 'applies the entry', after: 'a follower’s acknowledgment' },
    { from: applied, until: replied, what: 'replies', after: 'it has applied the entry' },
  ].map((pause) => ({ ...pause, ms: msBetween(run, pause.from, pause.until) }));
  const { from, until, what, after, ms } = pauses.sort((a, b) => b.ms - a.ms)[0]!;
  const late: KeyEvent = {
    ...cause(run, until, `${what} only ${showNumber(ms, 0)} ms after ${after}`),
    effect: 'sleep',
  };
  const site = changeOf(run, arrived, raftVariables(run).log)?.[2] ?? -1;
  return from === arrived && site >= 0 ? [cause(run, from, 'appends the request to its log', { site }), late] : [late];
}
