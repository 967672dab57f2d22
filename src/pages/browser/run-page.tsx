import { render } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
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

/** Time that an event is shown while the run plays. */
const PLAY_MS = 700;

/** These windows lack height. The overview moves above the panel, and in a small one the head's cards become a list. */
const LAPTOP = '(min-width: 761px) and (max-height: 1000px)';
const SMALL_LAPTOP = '(min-width: 761px) and (max-height: 860px)';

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
  offerControl(page);
});

function App({ page }: { page: PageState }) {
  useLayoutEffect(() => {
    const listen = (event: KeyboardEvent) => onKey(page, event);
    addEventListener('keydown', listen);
    return () => removeEventListener('keydown', listen);
  }, [page]);
  const isPlaying = page.isPlaying.value;
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setInterval(() => page.move(1), PLAY_MS);
    return () => clearInterval(timer);
  }, [isPlaying, page]);
  const deck = useDeckHeight();
  const isOverviewAside = useMedia(LAPTOP);
  const isShort = useMedia(SMALL_LAPTOP);
  return (
    <div class={`app ${isShort ? 'short' : ''}`}>
      <main>
        <KeyEvents page={page} />
        <div class="deck" ref={deck}>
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

function useMedia(query: string): boolean {
  const [matches, setMatches] = useState(() => matchMedia(query).matches);
  useLayoutEffect(() => {
    const media = matchMedia(query);
    const look = () => setMatches(media.matches);
    look();
    media.addEventListener('change', look);
    return () => media.removeEventListener('change', look);
  }, [query]);
  return matches;
}

/** Tells the style the height of the part that always stays in view. */
function useDeckHeight() {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const deck = ref.current;
    if (deck === null) return undefined;
    const observer = new ResizeObserver(() => {
      document.documentElement.style.setProperty('--deck', `${deck.offsetHeight}px`);
    });
    observer.observe(deck);
    return () => observer.disconnect();
  }, []);
  return ref;
}
