import { termClass } from './format.ts';
import type { Geometry } from './geometry.ts';
import type { PageState } from './page-state.ts';

interface Props {
  page: PageState;
  moment: number;
  height: number;
  geometry: Geometry;
}

const LEADER_PX = 30;
const OPERATION_PX = 16;
/** The height at which a row's event happens. */
export const EVENT_Y = 24;

/** The lanes in one row. */
export function Lifelines(props: Props) {
  const { run, operations } = props.page;
  return run.record.nodes.map((_, node) => {
    const Spine = run.isClient(node) || operations.has(node) ? ClientSpine : ServerSpine;
    return <Spine key={node} node={node} {...props} />;
  });
}

/** A band for a leader, a line in the colour of the term for others, nothing for a server that is down. */
function ServerSpine({ page: { run, folded }, node, moment, height, geometry }: Props & { node: number }) {
  const { isUp, isCutOff, role } = run.statusAt(node, moment);
  if (!isUp) return null;
  const x = geometry.x(node);
  const name = `spine ${termClass(role?.term ?? 0)} ${isCutOff ? 'cut' : ''}`;
  if (!role?.isLeader || folded.value.has(node))
    return <line class={name} x1={x} x2={x} y2={height} stroke-width={4} />;
  const width = Math.min(LEADER_PX, geometry.lane * 0.5);
  return (
    <g class={`${name} leads`}>
      <rect x={x - width / 2} width={width} y={-0.5} height={height + 1} />
      {isCutOff ? <path d={`M${x - width / 2} 0v${height}m${width} 0v-${height}`} /> : null}
    </g>
  );
}

/** The lane of a client, or of a worker in MapReduce. An operation is a bar from its call to its return. */
function ClientSpine({ page, node, moment, height, geometry }: Props & { node: number }) {
  const x = geometry.x(node);
  const operation = page.folded.value.has(node) ? undefined : page.operationAt(node, moment);
  if (!page.run.isClient(node) && !page.run.statusAt(node, moment).isUp) return null;
  const from = operation?.call === moment ? EVENT_Y : -0.5;
  const to = operation?.end === moment ? EVENT_Y : height + 0.5;
  return (
    <>
      <line class="spine client" x1={x} x2={x} y1={0} y2={height} />
      {operation === undefined ? null : (
        <rect
          class={`operation ${page.isKeyEvent(operation) ? 'shown' : ''}`}
          x={x - OPERATION_PX / 2}
          width={OPERATION_PX}
          y={from}
          height={Math.max(0, to - from)}
        />
      )}
    </>
  );
}
