import type { Bounds } from '../../execution/work.ts';
import { boundsFor, isTraceable, replayOf } from '../../failures/explain/record-for.ts';
import { logViewOf } from '../../plan/log-view-of.ts';
import { type Moment, parseMoment } from './check-questions.ts';
import { hasQuestion } from './explain-options.ts';
import { ExplainedRun, type Setting } from './explained-run.ts';
import type { JudgedRun } from './judge-again.ts';

/** A record that an earlier question has made, and its last moment. */
interface Extent {
  bounds: Bounds;
  end: Moment;
}

/** A record goes on for so long after the moment of a question, so that the calls of that moment can end. */
const MARGIN = { ms: 200, events: 200 } as const;
/** The time that is recorded after `--from`, if nothing says where to end. */
const OPEN_PERIOD_MS = 1_000;

/** Ending such a run early would save nothing. */
const SHORT_RUN_EVENTS = 2_000;

/** Chooses the record for a command. A question takes one that exists, or else has the run played only as far as it asks. */
export async function openRecord(subject: JudgedRun, setting: Omit<Setting, 'bounds'>): Promise<ExplainedRun> {
  const { options, explainer } = setting;
  const { fromMs, toMs } = logViewOf(options);
  const within = (bounds: Bounds) => new ExplainedRun(subject, { ...setting, bounds });
  const wantsStory = options.all || options.lines !== undefined || (options.verbose && toMs === undefined);
  if (options.html !== undefined || (wantsStory && !hasQuestion(options)))
    return within(boundsFor(subject, { lastEvent: undefined, mayEndEarly: !options.all && !options.verbose }));
  const usual = within(boundsFor(subject));
  const { event, atMs = toMs ?? fromMs } = parseMoment(options.at);
  // In WebAssembly, a test of the course is always recorded whole.
  if ((event ?? atMs) === undefined || (subject.plannedRun.test.original && !isTraceable(subject))) return usual;
  const isOpen = toMs === undefined && options.at === undefined;
  const limitMs = atMs === undefined || event !== undefined ? undefined : atMs + (isOpen ? OPEN_PERIOD_MS : MARGIN.ms);
  const shortest = boundsUpTo(subject, { atMs: limitMs, event: event && event + MARGIN.events });
  const reaches = (end: Moment) => (event ?? 0) <= (end.event ?? event ?? 0) && (atMs ?? 0) <= (end.atMs ?? atMs ?? 0);
  const exists = ({ setting: { bounds } }: ExplainedRun) => explainer.runner.hasRecord(replayOf(subject), bounds);
  const isShort = subject.run.events <= SHORT_RUN_EVENTS;
  const prefersUsual = isShort || shortest.limitMs === undefined || isOpen || (exists(usual) && !options.print);
  if (prefersUsual && reaches(await endOf(usual))) return usual;
  for (let number = 0; ; number++) {
    const topic = `record ${number}`;
    const earlier = explainer.kept.get<Extent>(subject, topic);
    const explained = within(earlier?.bounds ?? shortest);
    if (earlier === undefined) explainer.kept.set(subject, topic, { bounds: shortest, end: await endOf(explained) });
    if (earlier === undefined || (reaches(earlier.end) && exists(explained) && !options.print)) return explained;
  }
}

function boundsUpTo(subject: JudgedRun, { event, atMs }: Moment): Bounds {
  const { events, virtualMs } = subject.run;
  if (atMs !== undefined && atMs < virtualMs) return { limitMs: Math.ceil(atMs) };
  return boundsFor(subject, {
    lastEvent: event !== undefined && event < events ? event : undefined,
    mayEndEarly: false,
  });
}

async function endOf(explained: ExplainedRun): Promise<Moment> {
  const { record } = (await explained.recorded()).observations;
  return record?.runEndMs === undefined
    ? {}
    : { event: record.steps.at(-1)?.event ?? 0, atMs: Math.ceil(record.endMs) };
}
