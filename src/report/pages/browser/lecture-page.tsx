import { render } from 'preact';
import { useState } from 'preact/hooks';
import type { LectureState } from '../lecture-data.ts';
import { Answer, type LectureServer } from './lecture/answer.tsx';
import { Ask } from './lecture/ask.tsx';
import { address, goTo } from './live/address.ts';
import { Server } from './live/server.ts';

function App({ server }: { server: LectureServer }) {
  const lecture = server.state.value;
  if (lecture === undefined) return null;
  const names = lecture.questions.map(({ name }) => name);
  const place = names.indexOf(names.includes(address.value) ? address.value : lecture.first);
  const go = (by: number) => goTo(names[place + by] ?? address.value);
  return <Question key={place} server={server} lecture={lecture} place={place} go={go} />;
}

interface Props {
  server: LectureServer;
  lecture: LectureState;
  place: number;
  go(by: number): void;
}

/** The question alone, and then the run that answers it. The run is played while the class thinks. */
function Question({ server, lecture, place, go }: Props) {
  const question = lecture.questions[place]!;
  const [guess, setGuess] = useState<string>();
  const [isRevealed, reveal] = useState(false);
  const { last, error } = server.useAnswer('play', { name: question.name, numbers: {} });
  if (isRevealed && last !== undefined) {
    return (
      <Answer
        server={server}
        question={question}
        usual={last.answer}
        guess={guess}
        onBack={() => reveal(false)}
        onNext={() => go(1)}
      />
    );
  }
  const note = error ?? (isRevealed ? 'Playing …' : question.setting);
  return (
    <Ask
      lecture={lecture}
      place={place}
      guess={guess}
      note={note}
      go={go}
      onGuess={setGuess}
      onPlay={() => reveal(true)}
    />
  );
}

render(<App server={new Server()} />, document.getElementById('page') as HTMLElement);
