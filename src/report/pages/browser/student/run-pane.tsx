import { useEffect, useMemo, useState } from 'preact/hooks';
import type { RunName, RunRequest, RunView, Status, Tab, TestView } from '../../student-data.ts';
import { RunFrame } from '../live/run-frame.tsx';
import type { Asked } from '../live/server.ts';
import { WithCode } from '../live/with-code.tsx';
import { asSentences, capital } from '../run/format.ts';
import type { RunControl } from '../run/run-control.ts';
import { useAddedPrints } from './added-prints.tsx';
import { Difference, moveTogether } from './difference.tsx';
import { pageKeys } from './keys.ts';
import { isSame, keyOf, type StudentPage } from './page.ts';
import { RunBar, Tabs } from './run-bar.tsx';
import { Linked, Problems } from './status.tsx';
import { WhatIf } from './what-if.tsx';

/** The run in view, and the one with which it is compared. Each save asks for both again. */
export function RunPane({
  page,
  plannedRun,
  test: { build, title },
}: {
  page: StudentPage;
  plannedRun: RunName;
  test: TestView;
}) {
  const { server, shown, beside, counterpart } = page;
  const { status } = page.state;
  const other = beside ?? (counterpart?.request.code === 'earlier' ? counterpart : undefined);
  const own = server.useAnswer('run', shown.request, build);
  const theirs = server.useAnswer('run', own.answer && other?.request, build);
  const pair = other && own.answer?.page && theirs.answer?.page ? ([other.request, shown.request] as const) : undefined;
  const divergence = server.useAnswer('compare', pair, build).answer;
  const isLost = own.answer?.state === 'failed' && !isBusy(status);

  const views = useMemo<Record<string, RunView>>(() => ({}), [plannedRun, build]);
  for (const { answer, last } of [own, theirs]) if (answer && last) views[keyOf(last.request)] = answer;

  const prints = useAddedPrints(page, build);
  const [ownRun, setOwnRun] = useDrawn(prints.answer?.isAligned ? prints.answer : own.answer);
  const locals = server.useAnswer('locals', isLost && ownRun ? shown.request : undefined, build).answer;
  useEffect(() => {
    if (ownRun !== undefined && locals !== undefined) ownRun.page.locals.value = locals;
  }, [ownRun, locals]);
  const onDrawn = (run: RunControl) => {
    prints.connect(run);
    setOwnRun(run);
  };
  const [theirRun, setTheirRun] = useDrawn(beside && theirs.answer);
  useEffect(() => {
    if (ownRun === undefined || divergence === undefined) return undefined;
    if (theirRun !== undefined) return moveTogether([theirRun.page, ownRun.page], divergence);
    // A run that passes has no decisive step. The effect of the change is what there is to see in it.
    if (divergence !== null && own.answer?.state === 'passed' && ownRun.page.isIdle.value)
      ownRun.page.jumpTo(divergence.sides[1].event);
    return undefined;
  }, [ownRun, theirRun, divergence]);

  const shrunk = shown.build === build ? shown.shrunk : undefined;
  const { caveat, failure } = own.answer ?? {};
  return (
    <main class="pane">
      <RunBar page={page} title={title} replay={own.answer?.replay ?? shrunk?.command}>
        <Tabs page={page} views={{ ...views }} />
      </RunBar>
      <Problems problems={status.problems} />
      {build !== undefined && own.error !== undefined && isSame(own.last?.request, shown.request) ? (
        <p class="warning">
          <WithCode text={capital(own.error)} />
        </p>
      ) : null}
      <WhatIf key={keyOf(plannedRun)} page={page} views={{ ...views }} build={build} />
      <div aria-live="polite">
        {other && divergence !== undefined ? <Difference divergence={divergence} tabs={[other, shown]} /> : null}
        {shrunk && <p class="divergence">{shrunk.text}</p>}
        {[caveat, page.isRefused.value && page.obstacle].map(
          (text) =>
            text && (
              <p key={text} class="warning">
                {text}
              </p>
            ),
        )}
      </div>
      {prints.bar}
      <div class={`stage ${beside === undefined ? '' : 'two'}`}>
        <Run page={page} tab={shown} asked={own} printed={prints.answer?.page} onDrawn={onDrawn} />
        {beside === undefined ? null : <Run page={page} tab={beside} asked={theirs} onDrawn={setTheirRun} />}
      </div>
      {failure !== undefined && beside === undefined ? <Advice {...failure} /> : null}
    </main>
  );
}

function isBusy({ building, done, total, isPaused, seeksCauses }: Status): boolean {
  return building !== undefined || ((done < total || seeksCauses) && !isPaused);
}

/** The hint, and the lines at which the code has crashed or is stuck. */
function Advice({ hint, stack }: NonNullable<RunView['failure']>) {
  const hasStack = stack.some(({ text }) => text !== '');
  if (hint === '' && !hasStack) return null;
  return (
    <div class="advice">
      {hint === '' ? null : (
        <p>
          <b>Hint</b> {asSentences(hint)}
        </p>
      )}
      {hasStack ? <Linked pieces={stack} /> : null}
    </div>
  );
}

/** The frame of a run, from the moment when it has been drawn until it is removed. */
function useDrawn(view: Pick<RunView, 'page'> | undefined): [RunControl | undefined, (run: RunControl) => void] {
  const [run, setRun] = useState<RunControl>();
  return [run?.path === view?.page && !run?.window.closed ? run : undefined, setRun];
}

interface RunProps {
  page: StudentPage;
  tab: Tab;
  asked: Asked<RunRequest, RunView>;
  /** Path of the same run's page with added prints. */
  printed?: string | undefined;
  onDrawn(run: RunControl): void;
}

function Run({ page, tab, asked: { answer, last, error }, printed, onDrawn }: RunProps) {
  // The run stays in view while the student is in the middle of an edit that does not build.
  if (last === undefined || (error !== undefined && !isSame(last.request, tab.request))) {
    return (
      <div class="message">
        <p>
          <WithCode text={capital(error ?? 'Running …')} />
        </p>
      </div>
    );
  }
  const { page: path, failure } = last.answer;
  const isWaiting = answer === undefined && error === undefined;
  const takeKeys = (run: RunControl) => {
    if (page.wantsFocus) run.window.focus();
    page.wantsFocus = false;
    onDrawn(run);
  };
  return (
    <div class={`run ${isWaiting ? 'waits' : ''}`} aria-busy={isWaiting}>
      {page.beside === undefined ? null : <h3>{tab.label}</h3>}
      {path === undefined ? (
        <div class="message">
          <h2>{capital(failure?.message ?? '')}</h2>
          <p>{failure?.actual}</p>
          <p>The process ended before it could report its events.</p>
        </div>
      ) : (
        <RunFrame
          path={printed ?? path}
          answer={last.answer}
          title={`The run: ${tab.label}`}
          keys={pageKeys(page)}
          head={page.beside === undefined ? 'failure' : 'none'}
          onDrawn={takeKeys}
        />
      )}
    </div>
  );
}
