import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { html, type Markup } from './markup.ts';
import { pageAsset } from './page-asset.ts';

export interface PageParts {
  title: string;
  /** Name of the page's style in `browser/`, and of its script if the page has one. */
  name: 'class-page' | 'submission-page' | 'run-page' | 'chart-page' | 'slides-page' | 'coverage-page';
  body: Markup;
  /** The data for the page's script, as JSON. */
  data?: unknown;
  /** Is the data compressed? The page's script unpacks it with `DecompressionStream`. */
  isPacked?: boolean;
}

/** The name by which a page can be recognized as one of these. */
export const GENERATOR = 'labs report';

/**
 * Renders a page as one file that loads nothing and works from `file://`. The page's policy admits its own script and
 * style, by their hashes, and nothing else. Even if markup slipped in with a text, it could neither run nor load
 * anything.
 */
export function renderPage({ title, name, body, data, isPacked = false }: PageParts): string {
  const style = pageAsset(`${name}.css`);
  const script = pageAsset(`${name}.js`);
  const policy = [
    "default-src 'none'",
    `style-src ${hashOf(style)}`,
    `script-src ${hashOf(script)}`,
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  const head = html`<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<meta name="generator" content="${GENERATOR}">
<title>${title}</title>`;
  return `<!doctype html>
<html lang="en">
<head>
${head}
<style>${style}</style>
</head>
<body>
${body}
${data === undefined ? '' : dataElement(JSON.stringify(data), isPacked)}<script>${script}</script>
</body>
</html>
`;
}

/** The hash of a script or style, as a source in a content security policy. */
function hashOf(content: string): string {
  return `'sha256-${createHash('sha256').update(content, 'utf8').digest('base64')}'`;
}

function dataElement(json: string, isPacked: boolean): string {
  const [type, text] = isPacked
    ? ['application/gzip', gzipSync(json).toString('base64')]
    : ['application/json', escapeJson(json)];
  return `<script type="${type}" id="data">${text}</script>\n`;
}

/** Escapes every `<` of the data. Without `<`, the data cannot end the script element or open a comment in it. */
function escapeJson(json: string): string {
  return json.replaceAll('<', '\\u003c');
}
