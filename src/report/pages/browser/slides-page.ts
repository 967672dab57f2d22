// Shows one slide of a lecture at a time. The address names the slide and how much of it is revealed: `#10/head-answers:1`.

const sections = [...document.querySelectorAll('section')];
/** Every view, in the order in which a lecturer goes through them. Step 1 adds the answer, and step 2 the other run. */
const views = sections.flatMap((section) =>
  (section.matches('.slide') ? [0, 1, 2] : [0]).map((step) => ({
    section,
    step,
    hash: `#${section.id}${step === 0 ? '' : `:${step}`}`,
  })),
);
const MOVES: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  PageDown: 1,
  Enter: 1,
  ' ': 1,
  ArrowLeft: -1,
  PageUp: -1,
};

function currentPlace(): number {
  const firstStep = Number(document.querySelector('main')?.dataset.firstStep);
  const place = views.findIndex(({ hash }) => hash === location.hash.replace(/:0$/, ''));
  return place >= 0 ? place : views.findIndex(({ step }) => step === firstStep);
}

function show(): void {
  const view = views[currentPlace()];
  for (const section of sections) {
    section.classList.toggle('away', section !== view?.section);
    section.dataset.step = String(view?.step);
  }
}

function move(by: number): void {
  const view = views[currentPlace() + by];
  if (view === undefined) return;
  location.replace(view.hash);
  show();
}

addEventListener('hashchange', show);
addEventListener('keydown', (event) => {
  const by = MOVES[event.key];
  const isClick = ['Enter', ' '].includes(event.key) && document.activeElement?.matches('a, button');
  if (by === undefined || isClick || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  move(by);
});
document.querySelector('#back')?.addEventListener('click', () => move(-1));
document.querySelector('#next')?.addEventListener('click', () => move(1));
show();
