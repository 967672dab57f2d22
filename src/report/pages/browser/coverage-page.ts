const starts = [...document.querySelectorAll<HTMLElement>('details[open] :not(.unreached) + .unreached')];
let next = 0;

document.getElementById('next')?.addEventListener('click', () => {
  starts[next++ % starts.length]?.scrollIntoView({ block: 'center' });
});
