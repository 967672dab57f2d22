import { showPath } from '../../../harness/nodes/variables/value.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { type Variable, variableAt } from '../../own-code/variable.ts';
import { hasDisks } from '../../record/completeness.ts';
import { operationIn, shorten, showCommand } from '../../record/describe-step.ts';
import { readGob } from '../../record/read-gob.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { groupName } from '../../record/requests.ts';
import { type Divergence, describeMismatch, type Mismatch, mismatchOf } from '../../trail/replicas.ts';
import { type Entry, missedWrites, type Trail } from '../../trail/trail.ts';
import type { KeyEvent } from '../key-event.ts';
import type { Obligation } from '../obligation.ts';
import { asCause, cause, consequence, firstOf, mistake, stepsOf } from '../obligation.ts';

/** JSON with bytes in it, or with base64. */
export const ENCODED = /\\u0000|⟨U\+|"[\w+/=]{40,}"/;
/** So many divergences are looked at closely. */
const DIVERGENCES_MAX = 6;
/** A shorter key or value may be in a snapshot by chance. */
const TOKEN = /^"?([\w .-]{5,})"?$/;

/** After a restore, a server has the same value of the key as servers that have applied the same entries. */
export const snapshotRestoresState: Obligation<Trail> = (trail) => {
  const { code, divergences, marks, holdings, answer } = trail;
  if (code === undefined || holdings.length === 0) return lacksRestoredWrite(trail);
  const ofKey = divergences.filter(
    ({ variable, odd }) => odd.restore && holdings.some(({ path }) => showPath(path).startsWith(showPath(variable))),
  );
  const nearest = [...ofKey.filter(({ odd }) => odd.node === answer?.to), ...ofKey];
  return firstOf(nearest.slice(0, DIVERGENCES_MAX), (divergence) => {
    const mismatch = mismatchOf(code, divergence, marks);
    return mismatch.path.includes(marks[0] ?? '') ? afterRestore(trail, divergence, mismatch) : undefined;
  });
};

/** The steps that have made replicas differ for the first time. The run does not show that the failure comes from them. */
export function divergenceCauses(trail: Trail): KeyEvent[] | undefined {
  const { run, code, divergences, marks } = trail;
  const [divergence] = divergences;
  if (code === undefined || divergence === undefined) return undefined;
  const mismatch = mismatchOf(code, divergence, marks);
  if (divergence.odd.restore !== undefined)
    return afterRestore(trail, divergence, mismatch)
      .sort((a, b) => Number(b.role === 'mistake') - Number(a.role === 'mistake'))
      .map(asCause);
  const { path, has, due, writers } = mismatch;
  const sides = [divergence.odd, divergence.other].flatMap(({ node }, side) => {
    const step = run.step(writers[side]?.event);
    return step?.node === node && step.told !== 'boot' ? { step, side, site: writers[side]?.site ?? -1 } : [];
  });
  // The server that has written the variable last has done something that the other has not, or has done differently.
  const position = ({ step }: (typeof sides)[number]) =>
    run.appliedAt(step.node, step.event) + (step.applies ? 0 : 0.5);
  const [last] = sides.sort((a, b) => position(b) - position(a));
  if (last === undefined) return undefined;
  const { step, side, site } = last;
  const [own, others, peer] = side === 0 ? [has, due, divergence.other] : [due, has, divergence.odd];
  // A service that was blocked takes its entry some time after Raft has delivered it.
  const next = code.variables.of(path).find((each) => each.step.node === peer.node && each.step.event > peer.event);
  if (next?.after === own) return undefined;
  const command = step.applies?.length === 1 ? showCommand(run.value(step.applies[0]!.command)) : 'entries';
  const how = step.applies === undefined ? 'changes its state without applying an entry' : `applies ${command}`;
  const what = `${how}; at index ${divergence.index}, ${showPath(path)} is ${own}, but ${others} on ${run.name(peer.node)}`;
  return [{ ...cause(run, step.event, what), site }];
}

/** The step that is to blame for a divergence after a restore: the saving if the snapshot lacks the variable, else the restore. */
export function afterRestore(trail: Trail, divergence: Divergence, mismatch: Mismatch): KeyEvent[] {
  const { run } = trail;
  const restore = divergence.odd.restore!;
  const result = describeMismatch(divergence, mismatch);
  const saved = savingOf(run, restore);
  const omitted = saved && omittedIn(trail, saved, divergence, mismatch);
  if (saved === undefined || omitted === undefined) {
    const [writer] = mismatch.writers;
    const focus = { variable: divergence.variable, ...(writer?.event === restore.event && { site: writer.site }) };
    const isAtSnapshot =
      divergence.index === (restore.installs?.at(-1)?.index ?? run.appliedAt(restore.node, restore.event));
    // No function can restore what the snapshot lacks.
    const isLacking = isAtSnapshot && saved !== undefined && lacksText(snapshotIn(run, saved), mismatch.due);
    return wrongRestore(run, restore, isLacking ? `${result}, which the snapshot lacks` : result).map((each) =>
      each.event === restore.event ? { ...each, ...focus, ...(isLacking && { handledIn: null }) } : each,
    );
  }
  return [
    {
      ...mistake(run, saved.event, `saves a snapshot without ${omitted}`, 'restore-snapshot'),
      effect: 'encode',
    },
    consequence(run, restore.event, `${restoring(restore)} that snapshot; ${result}`),
  ];
}

/** The snapshot that a step saves, as JSON; undefined if it cannot be read. */
function snapshotIn(run: RecordedRun, saved: RecordedStep): string | undefined {
  const bytes = run.record.texts[saved.persists?.findLast(({ snapshot }) => snapshot !== undefined)?.snapshot ?? -1];
  const text = /^[[{]/.test(bytes ?? '') ? bytes : JSON.stringify(readGob(bytes ?? ''));
  // A snapshot may be wrapped in another encoding, and the record cuts a long one.
  return !bytes || bytes.endsWith('…') || text === undefined || ENCODED.test(text) ? undefined : text;
}

/** Does nothing in a snapshot end like a string? @param shown the string in quotes, perhaps without its middle. */
export function lacksText(snapshot: string | undefined, shown: string): boolean {
  const end = /^".*?([\w ]+)"(?: \(length \d+\))?$/.exec(shown)?.[1];
  return snapshot !== undefined && end !== undefined && !new RegExp(`${end}\\W`).test(snapshot);
}

/** The name of the variable, if a snapshot that can be read has none of the keys and values which that had at the saving. */
function omittedIn({ run, code }: Trail, saved: RecordedStep, { variable }: Divergence, { path }: Mismatch) {
  const text = snapshotIn(run, saved);
  if (text === undefined || saved.installs) return undefined;
  const whole = path.at(-1)?.startsWith('[') && path.length > variable.length ? path.slice(0, -1) : path;
  const tokensAt = (event: number) => tokensOf(code && variableAt(code.variables.at(saved.node, event), whole));
  // The step may change the variable before it saves, and after.
  const later = new Set(tokensAt(saved.event));
  const tokens = tokensAt(saved.event - 1).filter((token) => later.has(token));
  const isLacking = tokens.length > 0 && !tokens.some((token) => text.includes(token));
  return isLacking ? showPath(whole) : undefined;
}

/** The long keys and values in a variable. Only the first digits of a large number survive its reading. */
function tokensOf(variable: Variable | undefined): string[] {
  const tokenIn = (text = '') => TOKEN.exec(text)?.[1]?.slice(0, 12) ?? [];
  if (variable?.parts === undefined) return variable?.text.startsWith('"') ? [tokenIn(variable.text)].flat() : [];
  return [...variable.parts].flatMap(([segment, part]) =>
    [variable.text === 'map' ? tokenIn(segment.slice(1, -1)) : [], tokensOf(part)].flat(),
  );
}

/** Without variables: an answer lacks a write that its server knows from a snapshot alone. */
function lacksRestoredWrite(trail: Trail): KeyEvent[] | undefined {
  const { run, answer: { to = -1, replied = 0 } = {}, entries, key = '' } = trail;
  // With several groups, a write may also have been lost on its way from one to another.
  if (new Set(entries.map(({ node }) => groupName(run, node))).size !== 1 || trail.marks.length > 1) return undefined;
  return firstOf(missedWrites(trail), ({ requests }) => {
    const written = requests.at(-1)?.written ?? null;
    const entry = entries.find(({ command }) => operationIn(run.value(command))?.args.includes(written));
    const restore = entry && restoreBeyond(run, entry, to, replied);
    const result = `it then lacks ${shorten(written)}, which index ${entry?.index} wrote to ${shorten(key)}`;
    return restore && wrongRestore(run, restore, result);
  });
}

/** The restore from which a server has an entry at some event, if it has not applied the entry itself. */
export function restoreBeyond(
  run: RecordedRun,
  { index }: Entry,
  node: number,
  event: number,
): RecordedStep | undefined {
  const last = stepsOf(run, node, 0, event).findLast(
    ({ isRestart, installs, applies }) => isRestart || installs || applies?.some((each) => each.index === index),
  );
  const isApplied = last?.applies?.some((each) => each.index === index);
  return isApplied || run.appliedAt(node, event) < index ? undefined : last;
}

/** The run does not show whether the saving or the restoring has lost something, so both are told. */
export function wrongRestore(run: RecordedRun, restore: RecordedStep, result: string): KeyEvent[] {
  const saved = savingOf(run, restore);
  const what = `${restoring(restore)} a snapshot; ${result}`;
  const [index, applied] = [restore.installs?.at(-1)?.index, run.appliedAt(restore.node, restore.event - 1)];
  if (index !== undefined && index < applied && !restore.isRestart) {
    const goesBack = `installs a snapshot up to index ${index}, although it has applied index ${applied}; ${result}`;
    return [{ ...mistake(run, restore.event, goesBack, 'skip-old-snapshot'), handledIn: null }];
  }
  if (saved === undefined) return [mistake(run, restore.event, `restarts; ${result}`)];
  if (
    hasDisks(run) &&
    saved.persists?.findLast(({ snapshot }) => snapshot !== undefined && run.record.texts[snapshot] === '')
  )
    return [
      mistake(run, saved.event, 'saves its state without its snapshot', 'snapshot-at-start'),
      consequence(run, restore.event, `restarts; ${result}`),
    ];
  return [
    { ...cause(run, saved.event, 'saves a snapshot'), effect: 'encode' },
    { ...mistake(run, restore.event, what, 'restore-snapshot'), effect: 'decode' },
  ];
}

function restoring({ isRestart }: RecordedStep): string {
  return isRestart ? 'restarts from' : 'installs';
}

/** The step in which the snapshot was made that a server restarts from, or gets from another server. */
export function savingOf(run: RecordedRun, { event, node, installs }: RecordedStep): RecordedStep | undefined {
  const installed = installs?.at(-1)?.snapshot;
  if (installed !== undefined)
    return run.record.steps.find(({ persists }) => persists?.some(({ snapshot }) => snapshot === installed));
  return stepsOf(run, node, 0, event - 1).findLast(({ persists }) =>
    persists?.some(({ snapshot }) => snapshot !== undefined),
  );
}
