import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LectureState } from '../../lecture-data.ts';
import { useKeys } from '../live/use-keys.ts';
import { capital } from '../run/format.ts';

/** Length above which a question needs smaller letters. */
const LONG_CHARS = 150;

interface Props {
  lecture: LectureState;
  place: number;
  guess: string | undefined;
  note: string;
  go(by: number): void;
  onGuess(choice: string | undefined): void;
  onPlay(): void;
}

export function Ask({ lecture: { number, title, questions }, place, guess, note, go, onGuess, onPlay }: Props) {
  const { question, figure, choices } = questions[place]!;
  const heading = useRef<HTMLHeadingElement>(null);
  // A screen reader reads the question, and Enter plays it also after a click on an answer.
  useLayoutEffect(() => heading.current?.focus(), [guess]);
  useKeys({
    a: () => onGuess(choices[0]),
    b: () => onGuess(choices[1]),
    Enter: onPlay,
    // The keys of a presenter's remote control.
    PageDown: onPlay,
    PageUp: () => go(-1),
    ArrowLeft: () => go(-1),
    ArrowRight: () => go(1),
  });
  return (
    <main class="ask">
      <header>
        <p>
          <b>Lecture {number}</b> {title}
        </p>
        <nav aria-label="Questions">
          <button type="button" aria-label="The previous question" onClick={() => go(-1)}>
            ‹
          </button>
          {place + 1} of {questions.length}
          <button type="button" aria-label="The next question" onClick={() => go(1)}>
            ›
          </button>
        </nav>
      </header>
      <div class="board">
        <h1 ref={heading} tabIndex={-1} class={question.length > LONG_CHARS || figure.length > 0 ? 'long' : ''}>
          {question}
        </h1>
        {figure.length === 0 ? null : <pre>{figure.join('\n')}</pre>}
      </div>
      <fieldset class="answers" aria-label="The class’s guess">
        {choices.map((choice, letter) => (
          <button key={choice} type="button" aria-pressed={guess === choice} onClick={() => onGuess(choice)}>
            <kbd>{'ab'[letter]}</kbd> {capital(choice)}
          </button>
        ))}
      </fieldset>
      <footer>
        <button type="button" class="primary" onClick={onPlay}>
          Play it <kbd>enter</kbd>
        </button>
        <span role="status">{note}</span>
      </footer>
    </main>
  );
}
