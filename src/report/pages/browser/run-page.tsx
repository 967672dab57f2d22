import { effect, type ReadonlySignal, signal } from '@preact/signals';
import { render } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { RunPageData } from '../run-page-data.ts';
import { KeyEvents } from './run/key-events.tsx';
import { onKey } from './run/keys.ts';
import { Lanes } from './run/lanes.tsx';
import { Log } from './run/log.tsx';
import { Overview } from './run/overview.tsx';
import { PageState } from './run/page-state.ts';
import { Panel } from './run/panel.tsx';
import { offerControl } from './run/run-control.ts';
import { Toolbar } from './run/toolbar.tsx';
import { useWidth } from './run/use-width.ts';

/** Time that an event is shown while the run plays. */
const PLAY_MS = 700;

/** These windows lack height. The overview moves above the panel, and in a small one the head's cards become a list. */
const isLaptop = mediaSignal('(min-width: 761px) and (max-height: 1000px)');
const isSmallLaptop = mediaSignal('(min-width: 761px) and (max-height: 860px)');

async function readData(): Promise<RunPageData> {
  const packed = atob(document.getElementById('data')?.textContent ?? '');
  const bytes = new Uint8Array(packed.length);
  for (let place = 0; place < packed.length; place++) bytes[place] = packed.charCodeAt(place);
  const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return (await new Response(unpacked).json()) as RunPageData;
}

void readData().then((data) => {
  const root = document.getElementById('page') as HTMLElement;
  root.replaceChildren();
  const page = new PageState(data);
  render(<App page={page} />, root);
  addEventListener('keydown', (event) => onKey(page, event));
  effect(() => {
    const timer = page.isPlaying.value ? setInterval(() => page.move(1), PLAY_MS) : undefined;
    return () => clearInterval(timer);
  });
  offerControl(page);
});

function App({ page }: { page: PageState }) {
  const deck = useWidth<HTMLDivElement>();
  // The style needs the height of the part that always stays in view.
  useLayoutEffect(
    () => document.documentElement.style.setProperty('--deck', `${deck.ref.current?.offsetHeight}px`),
    [deck.height],
  );
  const isOverviewAside = isLaptop.value;
  return (
    <div class={`app ${isSmallLaptop.value ? 'short' : ''}`}>
      <main>
        <KeyEvents page={page} />
        <div class="deck" ref={deck.ref}>
          {isOverviewAside ? null : <Overview page={page} />}
          <Toolbar page={page} />
        </div>
        {page.log.isOpen.value ? <Log page={page} /> : <Lanes page={page} />}
      </main>
      {isOverviewAside ? <Overview page={page} /> : null}
      <Panel page={page} />
    </div>
  );
}

function mediaSignal(query: string): ReadonlySignal<boolean> {
  const media = matchMedia(query);
  const matches = signal(media.matches);
  media.addEventListener('change', () => (matches.value = media.matches));
  return matches;
}
