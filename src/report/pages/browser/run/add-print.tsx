import { useRef } from 'preact/hooks';

interface Props {
  /** `raft.go:272` */
  place: string;
  onPrint(print: { place: string; expressions: string }): void;
}

/** The field under a line that was clicked. The arrow keys still step through the line's events. */
export function AddPrint({ place, onPrint }: Props) {
  const field = useRef<HTMLInputElement>(null);
  const submit = (event: Event) => {
    event.preventDefault();
    onPrint({ place, expressions: field.current?.value.trim() ?? '' });
  };
  return (
    <form class="add-print" onSubmit={submit}>
      <input
        ref={field}
        type="text"
        aria-label={`Expressions to print at ${place}`}
        placeholder="expressions (optional)"
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        onKeyDown={({ key }) => key === 'Escape' && field.current?.blur()}
      />
      <button type="submit">Print</button>
    </form>
  );
}
