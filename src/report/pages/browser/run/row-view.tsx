import type { FaultRow, FoldRow, StepRow, TimelineRow } from '../../../../failures/explain/explained-events.ts';
import { describeStep } from '../../../../failures/record/describe-step.ts';
import { Arrows } from './arrows.tsx';
import { FaultMarks, faultWords } from './fault-marks.tsx';
import { fitText } from './fit-name.ts';
import { formatMoment, formatSpan, letterOf } from './format.ts';
import type { Geometry } from './geometry.ts';
import { Lifelines } from './lifelines.tsx';
import type { PageState } from './page-state.ts';
import type { Trail } from './trail.ts';

/** Printed lines that a row shows. The panel has the others. */
export const PRINTS_SHOWN = 3;

interface Props<Shown extends TimelineRow> {
  page: PageState;
  row: Shown;
  top: number;
  height: number;
  geometry: Geometry;
}

export function RowView({ row, ...rest }: Props<TimelineRow>) {
  if (row.kind === 'fold') return <Fold row={row} {...rest} />;
  if (row.kind === 'fault') return <Faults row={row} {...rest} />;
  return <Step row={row} {...rest} />;
}

const placed = ({ top, height }: { top: number; height: number }) => ({
  transform: `translateY(${top}px)`,
  height: `${height}px`,
});

function Fold({ page, row, top, height, geometry }: Props<FoldRow>) {
  const gapMs = row.untilMs - row.atMs;
  const { text } = row;
  return (
    <button
      type="button"
      class={`row fold ${row.isRoutine ? 'routine' : ''}`}
      style={placed({ top, height })}
      aria-label={`Show ${text}`}
      title={row.isRoutine ? `Show ${text}` : ''}
      onClick={() => (page.opened.value = new Set([...page.opened.value, row.id]))}
    >
      <span class="at">{gapMs >= 20 ? `+${formatSpan(gapMs)}` : ''}</span>
      <svg
        class={`picture ${row.isRoutine ? '' : 'skipped'}`}
        width={geometry.width}
        height={height}
        aria-hidden="true"
      >
        {row.isRoutine ? (
          <Lifelines page={page} moment={row.lastMoment} height={height} geometry={geometry} />
        ) : (
          page.run.record.nodes.map((_, node) => (
            <line key={node} x1={geometry.x(node)} x2={geometry.x(node)} y1={2} y2={height} />
          ))
        )}
      </svg>
      <span class="text">
        <span class="one-line">{text}</span>
      </span>
    </button>
  );
}

function Faults({ page, row, top, height, geometry }: Props<FaultRow>) {
  const isSelected = page.selected.value === row.moment;
  return (
    <button
      type="button"
      class="row step fault"
      style={placed({ top, height })}
      tabIndex={isSelected ? 0 : -1}
      aria-current={isSelected}
      onClick={() => page.select(row.moment)}
    >
      <span class="at">{shownTime(formatMoment(row.atMs, page.digits), geometry)}</span>
      <svg class="picture" width={geometry.width} height={height} aria-hidden="true">
        <Lifelines page={page} moment={row.moment} height={height} geometry={geometry} />
        <FaultMarks faults={row.faults} geometry={geometry} />
      </svg>
      <span class="text">
        <span class="what one-line">{faultWords(page.run, row.faults)}</span>
      </span>
    </button>
  );
}

function Step({ page, row, top, height, geometry }: Props<StepRow>) {
  const { run, explanation, selected } = page;
  const { step } = row;
  const { text, isRefusal } = describeStep(run, step);
  const keyEvent = row.keyEvent === undefined ? undefined : explanation.keyEvents[row.keyEvent];
  const isSelected = selected.value === row.moment;
  const name = run.name(step.node);
  const trail = page.trail.value;
  const noted = trail?.noteOn(step);
  return (
    <button
      type="button"
      class={`row step ${keyEvent === undefined ? '' : `key-event ${keyEvent.role}`} ${step.role?.isLeader ? 'wins' : ''}`}
      style={placed({ top, height })}
      tabIndex={isSelected ? 0 : -1}
      aria-current={isSelected}
      onClick={() => page.select(row.moment)}
    >
      <span class="at">
        {keyEvent === undefined ? null : <i class="pin">{letterOf(row.keyEvent!)}</i>}
        {shownTime(formatMoment(row.atMs, page.digits), geometry)}
      </span>
      <svg class="picture" width={geometry.width} height={height} aria-hidden="true">
        <Lifelines page={page} moment={row.moment} height={height} geometry={geometry} />
        {trail?.valueAt === undefined ? (
          <Arrows page={page} step={step} isRefusal={isRefusal} geometry={geometry} />
        ) : (
          <Values page={page} step={step} valueAt={trail.valueAt} geometry={geometry} />
        )}
      </svg>
      <span class="text">
        <span class="what one-line">
          <b>{name}</b> {noted ? <samp>{noted}</samp> : null} {keyEvent?.text ?? text}
        </span>
      </span>
      {step.prints === undefined ? null : (
        <span class="prints" style={printsStyle(geometry, step.node)}>
          {step.prints.slice(0, PRINTS_SHOWN).map((print, place) => (
            <code key={place} class={`one-line ${print.level}`} title={print.text}>
              {print.text}
            </code>
          ))}
        </span>
      )}
    </button>
  );
}

/** Least width of printed lines. */
const PRINTS_PX = 240;

/** Printed lines begin at their node's lane. Near the right edge they end there. */
function printsStyle({ x, timeWidth, textWidth, width, isNarrow }: Geometry, node: number) {
  const room = (isNarrow ? 0 : width) + textWidth - x(node);
  return room >= Math.min(PRINTS_PX, x(node))
    ? { left: `${timeWidth + x(node)}px` }
    : { right: `${room}px`, alignItems: 'flex-end' };
}

interface ValuesProps extends Pick<Props<StepRow>, 'page' | 'geometry'> {
  step: StepRow['step'];
  valueAt: NonNullable<Trail['valueAt']>;
}

/** The value of a followed variable in the lane of each node. */
function Values({ page: { run, folded }, step, valueAt, geometry }: ValuesProps) {
  return run.record.nodes.map((_, node) =>
    folded.value.has(node) ? null : (
      <text key={node} class={`held ${node === step.node ? 'own' : ''}`} x={geometry.x(node)} y={27}>
        {fitText(valueAt(node, step.event), geometry.lane - 8, 'bold 12px')}
      </text>
    ),
  );
}

function shownTime(time: string, { isNarrow }: Geometry): string {
  return isNarrow && time.length > 7 ? time.replace(/ m?s$/, '') : time;
}
