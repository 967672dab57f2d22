import type { ComponentChildren } from 'preact';
import { describeStep, nameOf } from '../../../../failures/record/describe-step.ts';
import type { RecordedMessage, RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import { fitText, widthOf } from './fit-name.ts';
import { formatSpan } from './format.ts';
import type { Geometry } from './geometry.ts';
import { EVENT_Y } from './lifelines.tsx';
import type { PageState } from './page-state.ts';

/** A message that is under way for so long is drawn as a late one. */
const LATE_MS = 40;
/** More lost messages of one step are only told in the panel. */
const LOST_MAX = 8;

interface Props {
  page: PageState;
  step: RecordedStep;
  isRefusal: boolean;
  geometry: Geometry;
}

/** The event of a row, the message that arrived with it, and messages that were sent and lost. */
export function Arrows({ page: { run }, step, isRefusal, geometry }: Props) {
  const x = geometry.x(step.node);
  const message = run.messageOf(step);
  const isFailedReply = step.told === 'reply' && message?.returned !== step.event;
  // Next to an arrow that arrives they would only confuse.
  const lost = (message === undefined ? (step.sends ?? []) : [])
    .map((place) => run.record.messages[place]!)
    .filter((sent) => sent.lost?.what === 'request' && sent.to !== step.node);
  return (
    <>
      {lost.length > LOST_MAX
        ? null
        : lost.map((sent, place) => <Lost key={place} x={x} to={geometry.x(sent.to)} title={describeLoss(sent)} />)}
      {message === undefined ? null : isFailedReply ? (
        <Lost x={x} to={geometry.x(message.to)} title={describeLoss(message)}>
          <Label text={`${nameOf(message)}: no reply`} x={(x + geometry.x(message.to)) / 2} width={geometry.width} />
        </Lost>
      ) : (
        <Arrow
          label={describeStep(run, step).label}
          ends={step.told === 'reply' ? [message.to, message.from] : [message.from, message.to]}
          isReply={step.told === 'reply'}
          delayMs={step.atMs - (run.step(step.told === 'reply' ? message.replied : message.sent)?.atMs ?? step.atMs)}
          geometry={geometry}
        />
      )}
      <circle class={`event ${step.told} ${isRefusal ? 'refusal' : ''}`} cx={x} cy={EVENT_Y} r={5.5} />
    </>
  );
}

interface ArrowProps {
  label: string;
  ends: readonly [from: number, to: number];
  isReply: boolean;
  delayMs: number;
  geometry: Geometry;
}

/** The widest style of a label. */
const LABEL_STYLE = '600 11px';

/** The words on an arrow. They stay inside the lanes. */
function Label({ text, x, width }: { text: string; x: number; width: number }) {
  const shown = fitText(text, width - 4, LABEL_STYLE);
  const half = widthOf(shown, LABEL_STYLE) / 2 + 2;
  return (
    <text x={Math.max(half, Math.min(width - half, x))} y={EVENT_Y - 8}>
      {shown}
    </text>
  );
}

/** A level arrow for a message that was quick. A late one comes slanting from above. */
function Arrow({ label, ends, isReply, delayMs, geometry }: ArrowProps) {
  const [from, to] = ends.map(geometry.x) as [number, number];
  const side = Math.sign(to - from) || 1;
  const isLate = delayMs > LATE_MS;
  const text = isLate ? `${label} · ${formatSpan(delayMs)} in flight` : label;
  return (
    <g class={`arrow ${isReply ? 'reply' : ''} ${isLate ? 'late' : ''}`}>
      <path d={isLate ? `M${from} 0L${to - side * 12} ${EVENT_Y - 2}` : `M${from} ${EVENT_Y}H${to - side * 12}`} />
      <path class="tip" d={`M${to - side * 7} ${EVENT_Y}l${-side * 8}-4v8z`} />
      {isLate ? null : <circle class="tail" cx={from} cy={EVENT_Y} r={2.5} />}
      <Label text={text} x={(from + to) / 2} width={geometry.width} />
    </g>
  );
}

/** A message that never arrived ends in a cross. */
function Lost({ x, to, title, children }: { x: number; to: number; title: string; children?: ComponentChildren }) {
  const side = Math.sign(to - x) || 1;
  const end = to - side * 10;
  return (
    <g class="lost">
      <title>{title}</title>
      <path d={`M${x + side * 7} ${EVENT_Y}H${end}`} />
      <path class="cross" d={`M${end - 4} ${EVENT_Y - 4}l8 8m0-8l-8 8`} />
      {children}
    </g>
  );
}

const REASONS = { chance: 'the network lost it', 'cut off': 'the link was cut', down: 'the receiver was down' };

/** `the reply to AppendEntries never arrived: the link was cut` */
export function describeLoss(message: RecordedMessage): string {
  const name = nameOf(message);
  if (message.lost === undefined) return `${name} was never replied to`;
  const what = message.lost.what === 'request' ? name : `the reply to ${name}`;
  return `${what} never arrived: ${REASONS[message.lost.why]}`;
}
