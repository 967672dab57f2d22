import { element } from './element.ts';

// The page is complete without JavaScript. This script adds buttons, and unfolds the target of a link into the page.

for (const code of document.querySelectorAll<HTMLElement>('code.copy')) {
  const button = element('button', { type: 'button', class: 'copy' }, 'Copy');
  button.addEventListener('click', async () => {
    button.textContent = (await copy(code)) ? 'Copied' : 'Press Ctrl+C';
    setTimeout(() => {
      button.textContent = 'Copy';
    }, 2_000);
  });
  code.after(' ', button);
}

/** Copies a command. Browsers may refuse the clipboard to a page from a file. The command is then selected instead. */
async function copy(code: HTMLElement): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(code.textContent ?? '');
    return true;
  } catch {
    getSelection()?.selectAllChildren(code);
    return false;
  }
}

function openTarget(): void {
  const target = document.getElementById(location.hash.slice(1));
  target?.closest('details')?.setAttribute('open', '');
  target?.scrollIntoView();
}

addEventListener('hashchange', openTarget);
if (location.hash !== '') openTarget();

// Everything is unfolded before printing, because nothing can be unfolded on paper.
const all = () => document.querySelectorAll<HTMLDetailsElement>('details');
let closed: HTMLDetailsElement[] = [];
addEventListener('beforeprint', () => {
  closed = [...all()].filter(({ open }) => !open);
  for (const details of closed) details.open = true;
});
addEventListener('afterprint', () => {
  for (const details of closed) details.open = false;
});
