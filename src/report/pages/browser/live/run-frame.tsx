import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { RUN_DRAWN, type RunControl } from '../run/run-control.ts';
import { type Keys, useKeys } from './use-keys.ts';

interface Props {
  /** Path of the run's page. */
  path: string;
  /** The server's answer that has named the path. After another one, a page that has not been drawn is loaded again. */
  answer: object;
  title: string;
  /** The keys of the outer page that work in the frame, too. */
  keys: Keys;
  /** The part of the run's head that is shown. The outer page says the rest. */
  head: 'failure' | 'none';
  onDrawn?(run: RunControl): void;
}

/** The page of a run in a frame. The run before stays in view until the next one has been drawn. */
export function RunFrame({ path, answer, title, keys, head, onDrawn }: Props) {
  const box = useRef<HTMLDivElement>(null);
  const [drawn, setDrawn] = useState<RunControl>();
  const lastPath = useRef<string>(undefined);
  useKeys(keys, drawn?.window ?? null);
  useLayoutEffect(() => {
    // The page has not loaded if the server was stopped meanwhile. A new server knows the path only once it has named it.
    if (lastPath.current === path) box.current?.querySelector('iframe:not(.drawn)')?.setAttribute('src', path);
    lastPath.current = path;
  }, [path, answer]);
  useLayoutEffect(() => {
    if (drawn !== undefined) drawn.window.document.body.dataset.head = head;
  }, [drawn, head]);
  useLayoutEffect(() => {
    const listen = (event: Event) => {
      const run = (event as CustomEvent<RunControl>).detail;
      if (box.current?.contains(document.activeElement)) run.window.focus();
      setDrawn(run);
      onDrawn?.(run);
    };
    const target = box.current;
    target?.addEventListener(RUN_DRAWN, listen);
    return () => target?.removeEventListener(RUN_DRAWN, listen);
  });
  return (
    <div class={`frames ${drawn === undefined || drawn.path === path ? '' : 'waits'}`} ref={box}>
      {[...new Set([drawn?.path ?? path, path])].map((each) => (
        <iframe key={each} src={each} title={title} class={each === drawn?.path ? 'drawn' : ''} />
      ))}
    </div>
  );
}
