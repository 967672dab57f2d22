import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import type { CodeOfRun } from '../../own-code/code-of-run.ts';
import { EFFECTS } from '../../own-code/effects.ts';
import type { Interest } from '../../own-code/excerpt.ts';
import { executionsOf, type Focus } from '../../own-code/focus.ts';
import { isOfRaft } from '../../own-code/own-code.ts';
import type { Difference } from '../../own-code/variable-history.ts';
import type { Trail } from './trail.ts';

/** Starts from the statement that the key event names; else from those that change the thing, or that end the step's work. */
export function interestOn(
  trail: Trail,
  code: CodeOfRun,
  { step, steps }: { step: RecordedStep; steps: readonly RecordedStep[] },
  focus: Focus,
  changes: readonly Difference[],
): Interest {
  const candidates = [[focus], changes, ...effectsOf(trail, step).map((effect) => [{ effect }])];
  const found = candidates.flatMap((foci) =>
    [[step], steps].map((some) => foci.flatMap((each) => executionsOf(code, some, each))),
  );
  // The step in which a service answers often begins in Raft, which is not what the trail is about.
  const named = code.statementAt(focus.site ?? -1);
  const own = found.map((uses) => uses.filter(({ statement }) => statement === named || !isOfRaft(statement)));
  return { criteria: own.find(({ length }) => length > 0) ?? [], steps, words: wordsFor(trail, step) };
}

/** Patterns for the statement that has the most telling effect of a step, the best first. */
function effectsOf({ run, isJob }: Trail, step: RecordedStep): RegExp[] {
  const { isRestart, installs, persists, observes, requests, replies, returns, sends = [] } = step;
  if (isRestart || installs) return [/decode|restore/i];
  if (persists?.some(({ snapshot }) => snapshot !== undefined)) return [/\.snapshot\(/i];
  if (isJob && observes) return [EFFECTS.reducing, EFFECTS.mapping, EFFECTS.onFile];
  if (requests) return [EFFECTS.onFile];
  if (returns) return [EFFECTS.returning];
  if (replies) return [EFFECTS.replying];
  // A function that has the name of the RPC is called where the request is decided.
  const method = /\w+$/.exec(run.record.messages[sends[0] ?? -1]?.method ?? '')?.[0];
  return [...(method === undefined ? [] : [new RegExp(`\\.${method}\\(`, 'i')]), EFFECTS.calling];
}

/** Matches the lines that are about the thing of a trail in a step. */
function wordsFor({ run, isJob }: Trail, { node, isRestart, installs, persists }: RecordedStep): RegExp {
  if (isRestart || installs || persists?.some(({ snapshot }) => snapshot !== undefined)) return /snap|restor|[ne]code/i;
  if (isJob) return run.name(node) === 'coordinator' ? /task|stat/i : /\bos\.|file|rename/i;
  return run.isClient(node) ? /Err|OK|\.(get|put)\(/i : /key|shard|version|seq|doOp|\bid\b/i;
}
