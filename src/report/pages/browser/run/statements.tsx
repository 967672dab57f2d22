import { useState } from 'preact/hooks';
import { groupBy } from '../../../../base/group-by.ts';
import type { OwnFunction, Ran, Statement } from '../../../../failures/own-code/code-of-run.ts';
import { type Difference, describeDifference } from '../../../../failures/own-code/variable.ts';
import { OUTCOME } from '../../../../harness/nodes/variables/line-log.ts';
import { showPath } from '../../../../harness/nodes/variables/value.ts';
import { AddPrint } from './add-print.tsx';
import { counted } from './format.ts';
import { focusWhenDrawn } from './keys.ts';
import { type CodeProps, Coloured, Place } from './source-line.tsx';
import { trailOfLine } from './trail.ts';

/** Lines that are shown around one that ran. */
const LINES_AROUND = 3;
const CHANGES_MAX = 3;

/** The functions that ran in a step, as they stand in their files. The one that decided comes first. */
export function Statements({ page, code, step }: CodeProps) {
  const ran = code.ranIn(step);
  const fullAt = page.data.record.code?.fullAt ?? Number.POSITIVE_INFINITY;
  const marked = page.asked.value?.statement ?? page.decisionIn(step)?.decided.statement;
  const helpers = code.helpersIn(step);
  const rankOf = (position: number) => (position === marked?.function ? 0 : helpers.has(position) ? 2 : 1);
  const functions = [...groupBy(ran, ({ statement }) => statement.function)].sort(([a], [b]) => rankOf(a) - rankOf(b));
  const changes = groupBy(code.variables.differencesIn(step), ({ site }) => code.statementAt(site));
  return (
    <section class="statements">
      <h2>
        Your code{' '}
        <span>
          {ran.length === 0
            ? ''
            : `click a line ${page.onPrint.value ? 'for its events, or to print there' : 'for all events that ran it'}`}
        </span>
      </h2>
      {ran.length > 0 ? null : (
        <p class="faint">
          {step.event >= fullAt
            ? `The run is too long: statements and variables are recorded only before event ${fullAt}.`
            : 'None of your statements ran.'}
        </p>
      )}
      {ran.some(({ isAfterGap }) => isAfterGap) ? (
        <p class="faint">So many statements ran that only the first and the last ones are marked.</p>
      ) : null}
      {functions.map(([position, own]) => (
        <Listing
          key={position}
          {...{ page, code, step, marked, changes }}
          ran={own}
          of={code.code.functions[position]!}
        />
      ))}
    </section>
  );
}

interface ListingProps extends CodeProps {
  of: OwnFunction;
  ran: readonly Ran[];
  marked: Statement | undefined;
  changes: ReadonlyMap<Statement | undefined, readonly Difference[]>;
}

function Listing({ page, code, of: { name, file, firstLine, lastLine }, ran, marked, changes }: ListingProps) {
  const [isWhole, setWhole] = useState(false);
  const onPrint = page.onPrint.value;
  const texts = code.linesOf(file);
  const byLine = groupBy(ran, ({ statement }) => statement.line);
  const statements = groupBy(
    code.code.statements.filter((statement) => statement.file === file),
    ({ line }) => line,
  );
  const isNear = (line: number) =>
    line === firstLine || [...byLine.keys()].some((other) => Math.abs(other - line) <= LINES_AROUND);
  const all = Array.from({ length: Math.min(lastLine, texts.length) - firstLine + 1 }, (_, place) => firstLine + place);
  const shown = all.filter((line) => isWhole || isNear(line) || (isNear(line - 1) && isNear(line + 1)));
  const margin = /^\s*/.exec(texts[firstLine - 1] ?? '')?.[0] ?? '';
  const fold = (from: number, to: number) =>
    to <= from ? null : (
      <button key={-from} type="button" class="folded" onClick={() => setWhole(true)}>
        … {counted(to - from, 'line')}
      </button>
    );
  return (
    <>
      <h3>
        {name || 'top level'}{' '}
        <span>
          <Place file={file} line={marked && byLine.has(marked.line) ? marked.line : firstLine} data={page.data} />
        </span>
      </h3>
      <div class="code">
        {shown.flatMap((line, place) => {
          const own = byLine.get(line) ?? [];
          const there: readonly Statement[] = statements.get(line) ?? [];
          const text = texts[line - 1] ?? '';
          const isUnreached = there.length > 0 && there.every(({ isReached }) => !isReached);
          const look = own.length > 0 ? 'ran' : isUnreached ? 'unreached' : '';
          const written = own.length === 0 ? [] : there.flatMap((statement) => changes.get(statement) ?? []);
          return [
            fold((shown[place - 1] ?? line) + 1, line),
            <button
              key={line}
              type="button"
              class={`line ${look} ${marked !== undefined && there.includes(marked) ? 'marked' : ''}`}
              disabled={there.length === 0}
              title={isUnreached ? 'No server runs this line in this run' : ''}
              onClick={() => {
                page.follow(trailOfLine(code, file, line));
                focusWhenDrawn('.add-print input');
              }}
            >
              <i>{line}</i>
              <Coloured text={text.startsWith(margin) ? text.slice(margin.length) : text} /> <Outcomes ran={own} />
              {written.slice(0, CHANGES_MAX).map((change, position) => (
                <samp key={position}>
                  {describeDifference(change, showPath(change.path.slice(change.path.length > 1 ? 1 : 0)))}
                </samp>
              ))}
              {written.length > CHANGES_MAX ? <samp>{written.length - CHANGES_MAX} more changes</samp> : null}
            </button>,
            onPrint && page.trail.value?.place === `${file}:${line}` && (
              <AddPrint key="print" place={`${file}:${line}`} onPrint={onPrint} />
            ),
          ];
        })}
        {fold(shown.at(-1) ?? 0, all.at(-1) ?? 0)}
      </div>
    </>
  );
}

/** The ways that the executions of a condition went. */
export function Outcomes({ ran }: { ran: readonly Ran[] }) {
  return (['yes', 'no'] as const).map((word) => {
    const times = ran.filter(({ outcome }) => outcome === OUTCOME[word]).length;
    return times === 0 ? null : (
      <b key={word} class={`mark ${word === 'yes' ? 'passed' : 'partly'}`}>
        {word}
        {times > 1 ? ` ×${times}` : ''}
      </b>
    );
  });
}
