import type { Path } from '../own-code/variable.ts';
import { nameOf, showOperation } from '../record/describe-step.ts';
import { groupName, type Request } from '../record/requests.ts';
import { timeOf } from '../record/row.ts';
import { replierOf, senderOf } from '../slice/messages.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { type Expr, exprsOf } from '../source/syntax.ts';
import type { Carrier } from '../store/carrier.ts';
import type { GroupChange } from '../store/group-changes.ts';
import type { KeyStory } from '../store/key-story.ts';
import { copyOfFormerOwner, isInReply } from '../store/missing-value.ts';
import { fieldOf } from '../store/shard-states.ts';
import type { Write } from '../trail/find-variables.ts';
import { framesOf } from '../waits/executed-lines.ts';
import { type Passage, subjectOf } from './passage.ts';
import { mentions, refusalOf, serviceLinesIn, stepsFor, withGuards, withPredicate, writerOf } from './service-lines.ts';

/** The lines behind the rows of a key's short history. */
export function ofKeyStory(trace: Trace, story: KeyStory, answer: Request | undefined): Passage[] {
  const { write, operation, ofKey, stores, turn, leftBehind, unread } = story;
  const [first, again] = stores;
  if (write === undefined || write.call === operation.call) return [];
  if (first === undefined) return ofUnstored(trace, story, write);
  if (again !== undefined) return ofRepeated(trace, story, first, again);
  if (unread && answer) return isInReply(trace.run, answer, unread) ? [] : ofRead(trace, answer, tableOf(unread.path));
  if (leftBehind) return ofEmptyTransfer(trace, leftBehind.transfer, first.path);
  const copy = answer && copyOfFormerOwner(trace.run, answer, { ofKey, store: first });
  if (answer && copy && (turn === undefined || turn === copy)) {
    // A group may keep a shard that it has given away in a variable of its own.
    const own = copy.path.find((segment) => segment.startsWith('.') && !first.path.includes(segment));
    return [...ofRead(trace, answer, own ? fieldOf([own]) : tableOf(copy.path)), ...ofChange(trace, first)];
  }
  if (turn === undefined) return [];
  const sender = ofSender(trace, turn.carrier, first.path);
  const [stored, changed] = [ofChange(trace, first), ofChange(trace, turn)];
  if (turn.carrier === undefined || isOneGroup(trace, first, turn)) return [...bothChanges(changed, stored), ...sender];
  return turn.carrier.left < first.step.event ? [...stored, ...sender, ...changed] : [...sender, ...changed, ...stored];
}

function ofEmptyTransfer(trace: Trace, transfer: Carrier, path: Path): Passage[] {
  const [{ lead = '', subjects = [] } = {}] = ofSender(trace, transfer, path);
  return withGuards(trace, subjects[0]?.execution, `${lead} at ${timeOf(trace.run, transfer.left)}`);
}

/** The server's last line that reads the key's table, or the condition that skips such a line. */
function ofRead(trace: Trace, request: Request, table: string): Passage[] {
  const { run, program } = trace;
  const isOnTable = ({ stmt }: Execution) =>
    [stmt, ...(stmt.kind === 'if' ? stmt.children : [])].some((each) => mentions(each, table)) &&
    !stmt.func.stmts.some((each) => program.does(each, 'encode'));
  const read = stepsFor(trace, request)
    .flatMap((step) => serviceLinesIn(trace, step))
    .findLast(isOnTable);
  const line = read ?? answererOf(trace, request);
  // A step may apply the entries of several clerks.
  const isGuess = line && (line.step.event !== request.replied || (line.step.applies?.length ?? 0) > 1);
  const [main, ...others] = withGuards(trace, line, `${run.name(request.to)} runs this before it answers`);
  return main ? [{ ...main, isGuess }, ...others] : [];
}

/** The last statement of a handler, or of the function to which it only passes its request on. */
function answererOf(trace: Trace, request: Request): Execution | undefined {
  const last = replierOf(trace, request);
  if (last === undefined || last.stmt.func.stmts.length > 1) return last;
  const callees = trace.program.calledBy(last.stmt);
  const ran = serviceLinesIn(trace, trace.run.step(request.replied));
  return ran.findLast(({ stmt }) => callees.includes(stmt.func)) ?? last;
}

function isOneGroup({ run }: Trace, one: GroupChange, other: GroupChange): boolean {
  return groupName(run, one.step.node) === groupName(run, other.step.node);
}

function ofChange(trace: Trace, { replicas, step }: GroupChange): Passage[] {
  return withGuards(trace, writerOf(trace, replicas), `The change at ${timeOf(trace.run, step.event)}`);
}

/** If one statement has made both changes, the table's rows say so, and the statement is quoted for the first. */
function bothChanges(one: Passage[], other: Passage[]): Passage[] {
  const [own, others] = [one, other].map(([main]) => main?.subjects[0].execution?.stmt);
  return own === others ? one : [...one, ...other];
}

/** Between two stores of one write, the clerk's entry has been changed, or has stayed behind in a move, or has been ignored. */
function ofRepeated(
  trace: Trace,
  { ofClerk, remembered, turn }: KeyStory,
  first: GroupChange,
  again: GroupChange,
): Passage[] {
  const noted = ofClerk.findLast(({ step }) => step === first.step);
  const second = ofChange(trace, again);
  if (noted === undefined || remembered?.whole === noted.whole) return second;
  const isLater = remembered !== undefined && remembered.step.event > first.step.event;
  const sender = ofSender(trace, turn?.carrier, noted.path, first.path);
  if (isLater && remembered.site === noted.site) return bothChanges(second, ofChange(trace, remembered));
  if (isLater) return [...ofChange(trace, remembered), ...sender, ...second];
  if (turn === undefined) return second;
  // The move has left the clerk's entry as it was, so its lines about that table matter more than those about the key.
  const writer = writerOf(trace, turn.replicas);
  const table = serviceLinesIn(trace, writer?.step).findLast(
    ({ stmt }) => stmt.func === writer?.stmt.func && mentions(stmt, tableOf(noted.path)),
  );
  const arrival = withGuards(trace, table ?? writer, `The shard arrives at ${timeOf(trace.run, turn.step.event)}`);
  return [...arrival, ...sender, ...second];
}

function isFilled(expr: Expr): boolean {
  return expr.kind === 'composite' && expr.items.length > 1 && (expr.type ?? expr.items[0]?.key) !== undefined;
}

function tableOf(path: Path): string {
  return fieldOf(path.slice(0, -1));
}

/** The lines that have read one of some variables for a message, and the one that has put the message together. */
export function ofSender(trace: Trace, carrier: Carrier | undefined, ...paths: Path[]): Passage[] {
  if (carrier === undefined) return [];
  const { request, isReply, from } = carrier;
  const frames = framesOf(trace, (isReply ? answererOf : senderOf)(trace, request));
  // A helper may send all of a server's RPCs.
  const fills = ({ stmt }: Execution) => stmt.func.stmts.some((each) => exprsOf(each).some(isFilled));
  const naming = trace.program.stmts.filter((stmt) => !isReply && mentions(stmt, request.name));
  const named = frames[0] && trace.lastBefore(frames[0], naming);
  const last = (isReply ? undefined : frames.find(fills)) ?? named ?? frames[0];
  if (last === undefined) return [];
  const readerOf = (path: Path) => {
    const readers = last.stmt.func.stmts.filter((stmt) => mentions(stmt, tableOf(path)));
    return trace.lastBefore(last, readers, { isOwn: true }) ?? [];
  };
  const builders = isReply ? [] : last.stmt.func.stmts.filter((stmt) => exprsOf(stmt).some(isFilled));
  const built = trace.lastBefore(last, builders, { isOwn: true }) ?? last;
  const [main = built] = paths.flatMap(readerOf);
  const lead = `${trace.run.name(from)} ${isReply ? 'answers' : 'sends'} ${nameOf(request)}`;
  return [{ lead, subjects: [subjectOf(main), subjectOf(built)] }];
}

/** No change shows the write. So this is the last condition on the clerk's table, or in the function that stores other writes. */
function ofUnstored(trace: Trace, { ofKey, ofClerk, remembered }: KeyStory, write: Write): Passage[] {
  const { run } = trace;
  const request = write.requests.findLast(({ returned }) => returned !== undefined);
  if (request === undefined) return [];
  const lead = `${run.name(request.to)} runs this before it answers ${showOperation(run, write)}`;
  const writers = [...ofKey.filter((each) => each.write), ...ofClerk];
  const funcs = new Set(writers.map(({ site }) => trace.stmtAt(site)?.func));
  const steps = stepsFor(trace, request);
  const applying = steps.findLast(({ applies }) =>
    applies?.some(({ command }) => run.record.texts[command]?.includes(write.text)),
  );
  const conditions = [steps.at(-1), applying]
    .flatMap((step) => serviceLinesIn(trace, step))
    .filter(({ stmt }) => stmt.kind === 'if');
  const isOnTable = ({ stmt }: Execution) => ofClerk[0] !== undefined && mentions(stmt, tableOf(ofClerk[0].path));
  const condition = conditions.findLast(isOnTable) ?? conditions.findLast(({ stmt }) => funcs.has(stmt.func));
  const skipped = condition ? withPredicate(trace, condition, { lead, isGuess: !trace.ranOnce(condition) }) : [];
  const noted = remembered && remembered.step.event > write.call ? ofChange(trace, remembered) : [];
  const answer = refusalOf(trace, request, condition ? 'It answers here' : lead);
  const returned = serviceLinesIn(trace, run.step(write.end)).findLast(({ stmt }) => stmt.kind === 'if');
  const clerk = returned ? withPredicate(trace, returned, { lead: `${run.name(write.node)} gets the reply` }) : [];
  const isRefused = Boolean(request.err) && request.err !== 'OK';
  return isRefused ? [...clerk, ...answer] : [...noted, ...skipped, ...answer, ...clerk];
}
