import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { RunView, Tab } from '../../student-data.ts';
import { toggle } from '../live/use-keys.ts';
import { titleBeside } from '../run/format.ts';
import { closeRun } from './keys.ts';
import { isSame, keyOf, type StudentPage } from './page.ts';
import { STATE_WORDS } from './test-row.tsx';

const COPIED_MS = 1_200;

interface BarProps {
  page: StudentPage;
  title: string;
  /** Undefined until the server has told it. */
  replay: string | undefined;
  children: ComponentChildren;
}

/** The name of the run in view, and what can be done with it. */
export function RunBar({ page, title, replay, children }: BarProps) {
  const { test, seed } = page.shown.request;
  const hasHolds = page.test(test)?.seeds.find((each) => each.seed === seed)?.hasHolds;
  return (
    <div class="bar">
      <button type="button" aria-label="Close the run" title="Close the run (esc)" onClick={() => closeRun(page)}>
        ←
      </button>
      <h2 class="one-line" title={title}>
        {test}
      </h2>
      <span class="stepper">
        <button type="button" aria-label="The previous seed" disabled={seed === 0} onClick={() => page.openSeed(-1)}>
          ‹
        </button>
        seed {seed}
        {hasHolds && ', with paused goroutines'}
        <button type="button" aria-label="The next seed" onClick={() => page.openSeed(1)}>
          ›
        </button>
      </span>
      {children}
      <span class="subject">
        <span class="one-line" title={title}>
          {titleBeside(test, title)}
        </span>
      </span>
      <span class="acts">
        {replay === undefined ? null : <Copy text={replay} />}
        {page.counterpart === undefined ? null : (
          <button type="button" aria-pressed={page.beside !== undefined} onClick={() => page.compare()}>
            Compare <kbd>c</kbd>
          </button>
        )}
        <button type="button" aria-expanded={page.isAsking.value} onClick={() => toggle(page.isAsking)}>
          What if … <kbd>w</kbd>
        </button>
      </span>
    </div>
  );
}

function Copy({ text }: { text: string }) {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    await navigator.clipboard.writeText(text);
    setCopied(true);
    setTimeout(() => setCopied(false), COPIED_MS);
  };
  return (
    <button type="button" class="copy" title={text} onClick={copy}>
      {isCopied ? 'Copied' : 'Copy command'}
    </button>
  );
}

/** The runs that are open. A click shows one, and ⇄ puts it beside the one in view. */
export function Tabs({ page, views }: { page: StudentPage; views: Readonly<Record<string, RunView>> }) {
  if (page.tabs.length < 2) return null;
  // In the order of time, as the panes of a comparison.
  const isEarlier = ({ request }: Tab) => Number(request.code === 'earlier');
  return (
    <nav class={page.tabs.some(({ request }) => request.variation) ? 'tabs varied' : 'tabs'} aria-label="Runs">
      {page.tabs
        .toSorted((a, b) => isEarlier(b) - isEarlier(a))
        .map((tab) => {
          const { state = 'open' } = views[keyOf(tab.request)] ?? {};
          const isShown = isSame(tab.request, page.shown.request);
          return (
            <span key={keyOf(tab.request)} class="group">
              <button
                type="button"
                aria-current={isShown}
                aria-label={`${tab.label}: ${STATE_WORDS[state]}`}
                onClick={() => page.show(tab)}
              >
                <i class={`dot ${state}`} />
                {tab.label}
              </button>
              {isShown ? null : (
                <button
                  type="button"
                  title="Put it beside the run in view"
                  aria-label={`Compare with ${tab.label}`}
                  onClick={() => page.compare(tab)}
                >
                  ⇄
                </button>
              )}
            </span>
          );
        })}
    </nav>
  );
}
