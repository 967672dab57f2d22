import type { ComponentChildren } from 'preact';
import type { CodeOfRun } from '../../../../failures/own-code/code-of-run.ts';
import type { RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import type { Frame, RunPageData } from '../../run-page-data.ts';
import type { PageState } from './page-state.ts';

/** The things that every view of the student's code in a step needs. */
export interface CodeProps {
  page: PageState;
  code: CodeOfRun;
  step: RecordedStep;
}

/** Comments, strings and words of TypeScript and Go. */
const TOKEN =
  /(\/\/.*|\/\*.*?\*\/|^\s*\/?\*[\s*/].*)|('(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`)|\b(async|await|break|case|class|const|continue|default|defer|else|export|extends|false|for|from|func|function|go|if|import|interface|let|map|new|nil|null|of|package|private|range|readonly|return|select|static|struct|switch|throw|true|type|undefined|var|void|while)\b/g;
const LINE_CHARS_MAX = 400;

export function Coloured({ text }: { text: string }) {
  const line = text.slice(0, LINE_CHARS_MAX);
  const parts = [];
  let end = 0;
  for (const match of line.matchAll(TOKEN)) {
    const [token, comment, string] = match;
    parts.push(line.slice(end, match.index));
    parts.push(<span class={comment ? 'comment' : string ? 'string' : 'word'}>{token}</span>);
    end = match.index + token.length;
  }
  return <>{[...parts, line.slice(end)]}</>;
}

/** A row of `codeText`: its gutter with the line's number, its source, and the note or values that follow. */
const QUOTED_ROW = /^([ >] +\d* │ )(.*?)((?: +|(?<=│ ))(?:→ |[─^]+ ).*)?$/;

/** Quoted code, as the terminal lays it out. A row without a line's number has values, or continues a long line. */
export function QuotedCode({ text }: { text: string }) {
  const rows = text.split('\n').map((row, position) => {
    const [, gutter, source = '', values = ''] = QUOTED_ROW.exec(row) ?? [];
    return [
      <span key={position} class={gutter?.startsWith('>') ? 'marked' : ''}>
        {gutter === undefined ? row : <span class="gutter">{gutter}</span>}
        {/\d/.test(gutter ?? '') ? <Coloured text={source} /> : source}
        {values && <samp>{values}</samp>}
      </span>,
      '\n',
    ];
  });
  return <pre class="quoted-code">{rows}</pre>;
}

/** `file:line`, as a link to the editor where there is one. */
export function Place({ file, line, data: { editorFolder } }: { file: string; line: number; data: RunPageData }) {
  if (editorFolder === undefined) return `${file}:${line}`;
  const path = file.split(/[/\\]/).map(encodeURIComponent).join('/');
  return (
    <a href={`${editorFolder}/${path}:${line}`} target="_top" title="Open in the editor">
      {file}:{line}
    </a>
  );
}

interface LineProps extends Frame {
  data: RunPageData;
}

/** A line of source below its place. */
export function Quoted({ text, children, ...place }: LineProps & { children?: ComponentChildren }) {
  return (
    <p class="quoted">
      <small>
        <Place {...place} />
      </small>
      <code>
        <Coloured text={text} /> {children}
      </code>
    </p>
  );
}

/** A line of source beside its place, with what it has done. */
export function PlacedLine({ role, text, note, ...place }: LineProps & { role?: string; note?: string | undefined }) {
  return (
    <code>
      <span class="faint">
        {role} <Place {...place} />
      </span>{' '}
      <Coloured text={text} /> {note && <b>→ {note}</b>}
    </code>
  );
}

/** The calls in which the student's code has crashed or is stuck, at the event that ended the run. */
export function Stack({ data, step }: { data: RunPageData; step: RecordedStep }) {
  if (step.event !== data.failure?.event || data.errorFrames.length === 0) return null;
  return (
    <section class="stack">
      <h2>Stack</h2>
      {data.errorFrames.map((frame, place) => (
        <Quoted key={place} {...frame} data={data} />
      ))}
    </section>
  );
}
