import { render } from 'preact';
import { useEffect, useLayoutEffect } from 'preact/hooks';
import { useKeys } from './live/use-keys.ts';
import { Help } from './student/help.tsx';
import { Home } from './student/home.tsx';
import { listKeys, pageKeys } from './student/keys.ts';
import { focusRun, StudentPage } from './student/page.ts';
import { RunPane } from './student/run-pane.tsx';
import { Sidebar } from './student/sidebar.tsx';

render(<App page={new StudentPage()} />, document.getElementById('page') as HTMLElement);

function App({ page }: { page: StudentPage }) {
  return page.server.state.value === undefined ? null : <Connected page={page} />;
}

function Connected({ page }: { page: StudentPage }) {
  useKeys({ ...pageKeys(page), ...listKeys() });
  const plannedRun = page.plannedRun.value;
  const test = page.test(plannedRun?.test);
  page.server.useAnswer('focus', plannedRun ?? null);
  const { folder, score } = page.state;
  const news = score.earned === undefined ? 'Does not build' : page.failingText;
  const title = [news, folder.name, 'labs'].filter(Boolean).join(' · ');
  useEffect(() => {
    document.title = title;
  }, [title]);
  const hasDialog = page.isHelping.value || page.isAsking.value;
  useLayoutEffect(() => {
    // The element that had the focus has gone with its dialog.
    if (!hasDialog && !document.activeElement?.closest('.side')) focusRun();
  }, [hasDialog]);
  return (
    <div class={`ui ${test === undefined ? '' : page.isWide.value ? 'is-open is-wide' : 'is-open'}`}>
      <Sidebar page={page} />
      {plannedRun === undefined || test === undefined ? (
        <Home page={page} />
      ) : (
        <RunPane page={page} plannedRun={plannedRun} test={test} />
      )}
      {page.isHelping.value ? <Help page={page} /> : null}
    </div>
  );
}
