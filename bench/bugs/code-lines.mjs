// Tells code from comments and logging, in Go as gofmt writes it. Logging is known by its usual names.

const LITERAL = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`/g;
const LITERAL_OR_COMMENT = new RegExp(String.raw`${LITERAL.source}|//.*|/\*[^]*?\*/`, 'g');
const CALLEE = /^\s*(?:defer |go )?([\w.]+)\(/;
/** `fmt.Fprintf` is not among them: MapReduce writes its output with it. */
const LOGGING =
  /logger|^slog\.|(^|\.)((?!fprint)[a-z]{0,2}print\w*|\w*(debug|trace|annotate)\w*|(fatal|info|warn|d?log)(f|ln)?)$/i;

/**
 * The lines of a source without comments and without logging: its calls, and each `if` that has nothing else in it. Lines
 * keep their places.
 *
 * @param {string} source
 */
export function codeLines(source) {
  const lines = source
    .replaceAll(LITERAL_OR_COMMENT, (text) => (text.startsWith('/') ? text.replaceAll(/[^\n]/g, '') : text))
    .split('\n')
    .map((line) => line.trimEnd());
  const logs = new Set();
  for (const [offset, line] of lines.entries()) {
    if (!LOGGING.test(CALLEE.exec(line)?.[1] ?? '')) continue;
    lines.fill('', offset, endOfCall(lines, offset) + 1);
    logs.add(offset);
  }
  // From below, so that an inner `if` is gone before the outer one is looked at.
  for (let offset = lines.length - 1; offset >= 0; offset--) {
    if (!/^\s*if [^;]*\{$/.test(lines[offset])) continue;
    const end = lines.findIndex((line, at) => at > offset && line !== '');
    const hasLogged = [...logs].some((at) => at > offset && at < end);
    if (hasLogged && lines[end].trim() === '}') lines.fill('', offset, end + 1);
  }
  return lines;
}

function endOfCall(lines, start) {
  let depth = 0;
  for (let offset = start; offset < lines.length; offset++) {
    const line = lines[offset].replaceAll(LITERAL, '');
    depth += line.split('(').length - line.split(')').length;
    if (depth <= 0) return offset;
  }
  return start;
}
