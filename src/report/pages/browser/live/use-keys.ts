import { useLayoutEffect } from 'preact/hooks';

/** Key → what it does. */
export type Keys = Readonly<Record<string, (() => unknown) | undefined>>;

/** A hook for the keys of a page. */
export function useKeys(keys: Keys, target: Window | null | undefined = window): void {
  useLayoutEffect(() => {
    const listen = (event: KeyboardEvent) => {
      const action = keys[event.key];
      if (action === undefined || isTaken(event)) return;
      event.preventDefault();
      action();
    };
    target?.addEventListener('keydown', listen);
    return () => target?.removeEventListener('keydown', listen);
  });
}

/** Does the key belong to the browser, or to the control that has the focus? */
function isTaken({ ctrlKey, metaKey, altKey, key, target, defaultPrevented }: KeyboardEvent): boolean {
  const isIn = (selector: string) => (target as Element).closest(selector) !== null;
  if (ctrlKey || metaKey || altKey || defaultPrevented) return true;
  if (key === 'Enter' || key === ' ') return isIn('button, a, summary, input, select, dialog');
  return isIn(key.startsWith('Arrow') ? 'input, select, dialog' : '[type=search], [type=text], dialog');
}

export function toggle(flag: { value: boolean }): void {
  flag.value = !flag.value;
}
