import { signal } from '@preact/signals';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** A4 and Letter have this much room. A browser gives a script no time to draw again once it knows the paper. */
const PAPER_PX = 600;

export const isPrinting = signal(false);
for (const name of ['beforeprint', 'afterprint'])
  addEventListener(name, () => (isPrinting.value = name === 'beforeprint'));

/** Tells the width and height of an element, again whenever they change. They are 0 before the element is there. */
export function useWidth<Type extends HTMLElement>() {
  const ref = useRef<Type>(null);
  const [{ width, height }, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const measure = () => setSize({ width: element.clientWidth, height: element.clientHeight });
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  return { ref, width: isPrinting.value ? PAPER_PX : width, height };
}
