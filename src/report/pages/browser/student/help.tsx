import { useEffect, useRef } from 'preact/hooks';
import type { StudentPage } from './page.ts';

const KEYS = {
  Tests: { '↑ ↓': 'the next test', '← →': 'the next seed', enter: 'open the run', '/': 'filter' },
  Everywhere: {
    'n N': 'the next test that fails',
    '[ ]': 'the previous seed, the next',
    w: 'what if …',
    c: 'compare two runs',
    t: 'go to the tests',
    esc: 'back',
    b: 'the run alone',
  },
  'In a run': {
    '↑ ↓': 'the next event',
    '← →': 'its cause, its effect',
    e: 'the decisive event',
    'l f': 'the next leader, the next fault',
    p: 'your code, to add a print',
    space: 'play',
  },
};

export function Help({ page }: { page: StudentPage }) {
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => ref.current?.showModal(), []);
  return (
    <dialog ref={ref} class="help" aria-label="Keys" closedby="any" onClose={() => (page.isHelping.value = false)}>
      {Object.entries(KEYS).map(([title, keys]) => (
        <div key={title}>
          <h2>{title}</h2>
          {Object.entries(keys).map(([key, what]) => (
            <p key={key}>
              <span>
                {key.split(' ').map((each) => (
                  <kbd key={each}>{each}</kbd>
                ))}
              </span>
              {what}
            </p>
          ))}
        </div>
      ))}
    </dialog>
  );
}
