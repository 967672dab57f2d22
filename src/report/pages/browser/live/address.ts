import { signal } from '@preact/signals';

/** The text behind the `#` of the page's address, so that reloading and going back work. */
export const address = signal(location.hash.slice(1));
addEventListener('hashchange', () => (address.value = location.hash.slice(1)));

export function goTo(text: string): void {
  history.pushState(null, '', `#${text}`);
  address.value = text;
}
