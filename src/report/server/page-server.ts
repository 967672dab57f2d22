import { timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { LabsError } from '../../base/errors.ts';
import { html } from '../pages/markup.ts';
import { pageAsset } from '../pages/page-asset.ts';
import { type Address, newAddress } from './last-address.ts';
import type { Site } from './site.ts';

const BODY_CHARS_MAX = 1_000_000;

const HEADERS = {
  'cache-control': 'no-store',
  // With 'no-referrer', browsers may send the page's own requests with the origin 'null'.
  'referrer-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'SAMEORIGIN',
  'cross-origin-resource-policy': 'same-origin',
  'cross-origin-opener-policy': 'same-origin',
};

/** The policy of the outer page. The pages in its frames bring their own. */
const POLICY = "default-src 'self'; img-src data:; object-src 'none'; base-uri 'none'; form-action 'none'";

/** Shortest time between two messages to a page. */
const STATE_PAUSE_MS = 40;

/**
 * Serves a site to the browsers of this machine. The address holds a secret. The headers by which browsers name the
 * asking site are checked too, because another site's name can be made to lead to this machine (DNS rebinding).
 */
export class PageServer {
  readonly #server: Server;
  readonly #site: Site;
  readonly #stream: StateStream;
  readonly #firstPage = Promise.withResolvers<true>();
  #address = newAddress();

  constructor(site: Site) {
    this.#site = site;
    this.#stream = new StateStream(() => site.state());
    this.#server = createServer((request, response) => {
      this.#answer(request, response).catch((error: unknown) => sendError(response, error));
    });
  }

  /** Listens, and starts the site. @throws LabsError when the port cannot be had. */
  async listen({ port, secret }: Address): Promise<Address> {
    try {
      await once(this.#server.listen(port, '127.0.0.1'), 'listening');
    } catch (cause) {
      const { code, message } = cause as NodeJS.ErrnoException;
      const reason = code === 'EADDRINUSE' ? 'another program uses this port' : message;
      throw new LabsError('bad-option', `--port ${port}: ${reason}`, {
        hint: 'leave out --port to get a free one',
        cause,
      });
    }
    this.#address = { port: (this.#server.address() as AddressInfo).port, secret };
    this.#site.start(() => this.#stream.update());
    return this.#address;
  }

  /** Tells whether a page connects within some time, as the tab of an earlier command at this address does. */
  getsPageWithin(ms: number): Promise<boolean> {
    return Promise.race([this.#firstPage.promise, sleep(ms, false, { ref: false })]);
  }

  async close(): Promise<void> {
    this.#server.close();
    this.#server.closeAllConnections();
    await this.#site.close();
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [, secret = '', path] = /^\/([^/?]*)(?:\/([^?]*))?/.exec(request.url ?? '') ?? [];
    if (!this.#isFromHere(request) || !isSame(secret, this.#address.secret)) {
      return send(response, 403, 'text/plain', 'Copy the whole address from the terminal into the address bar.\n');
    }
    if (path === undefined) return void response.writeHead(302, { location: `/${secret}/` }).end();
    if (request.method === 'POST') return this.#act(path, request, response);
    if (request.method !== 'GET') return send(response, 405, 'text/plain', 'Expected GET or POST.\n');
    if (path === 'events') {
      this.#firstPage.resolve(true);
      return this.#stream.add(response);
    }
    if (path === 'page.js') return send(response, 200, 'text/javascript', pageAsset(`${this.#site.name}.js`));
    if (path === 'page.css') return send(response, 200, 'text/css', pageAsset(`${this.#site.name}.css`));
    const page = path === '' ? outerPage(this.#site.title) : await this.#site.page(path, whileOpen(response));
    if (page === undefined) send(response, 404, 'text/plain', 'There is no such page.\n');
    else send(response, 200, 'text/html', page);
  }

  async #act(name: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { actions } = this.#site;
    const act = Object.hasOwn(actions, name) ? actions[name] : undefined;
    if (act === undefined) throw new LabsError('bad-request', `the web server of labs has no endpoint '${name}'`);
    const signal = whileOpen(response);
    const answer = await act(await readJson(request), signal);
    send(response, 200, 'application/json', JSON.stringify(answer ?? null));
  }

  /** Did a page of this server ask, or a person who typed the address? */
  #isFromHere({ headers, method }: IncomingMessage): boolean {
    const { port } = this.#address;
    if (headers.host !== `127.0.0.1:${port}` && headers.host !== `localhost:${port}`) return false;
    const site = headers['sec-fetch-site'];
    if (site !== undefined && site !== 'same-origin' && site !== 'none') return false;
    if (headers.origin !== undefined) return headers.origin === `http://${headers.host}`;
    return method === 'GET' || site === 'same-origin';
  }
}

function whileOpen(response: ServerResponse): AbortSignal {
  const waiting = new AbortController();
  response.on('close', () => waiting.abort());
  return waiting.signal;
}

function outerPage(title: string): string {
  const head = html`<meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="light dark">
<title>${title}</title><link rel="icon" href="data:,"><link rel="stylesheet" href="page.css">`;
  return `<!doctype html>
<html lang="en"><head>${head}</head>
<body><noscript>This page needs JavaScript.</noscript><div id="page"></div><script src="page.js"></script></body></html>`;
}

function send(response: ServerResponse, status: number, type: string, text: string): void {
  response.writeHead(status, { ...HEADERS, 'content-type': `${type}; charset=utf-8` }).end(text);
}

function sendError(response: ServerResponse, error: unknown): void {
  if (response.destroyed) return;
  const isUsers = error instanceof LabsError;
  if (!isUsers) console.error(error);
  const words = isUsers ? [error.message, error.hint] : ['labs itself is at fault', String(error)];
  if (response.headersSent) response.end();
  else send(response, isUsers ? 400 : 500, 'text/plain', words.filter(Boolean).join(': '));
}

async function readJson(request: IncomingMessage): Promise<unknown> {
  let text = '';
  for await (const chunk of request.setEncoding('utf8')) {
    text += chunk;
    if (text.length > BODY_CHARS_MAX) throw new LabsError('bad-request', 'the body of the HTTP request is too long');
  }
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new LabsError('bad-request', 'the body of the HTTP request is not JSON', { cause });
  }
}

function isSame(given: string, secret: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(secret)];
  return a.length === b.length && timingSafeEqual(a, b);
}

/** Keeps the open pages up to date, with server-sent events. A message has the fields of the state that have changed. */
class StateStream {
  readonly #state: () => object;
  /** Page → field → the JSON that the page has. */
  readonly #pages = new Map<ServerResponse, Map<string, string>>();
  #timer: NodeJS.Timeout | undefined;
  #sentAtMs = 0;

  constructor(state: () => object) {
    this.#state = state;
  }

  add(page: ServerResponse): void {
    page.writeHead(200, { 'content-type': 'text/event-stream' });
    this.#pages.set(page, new Map());
    page.on('close', () => this.#pages.delete(page));
    this.#send();
  }

  update(): void {
    const waitMs = Math.max(0, this.#sentAtMs + STATE_PAUSE_MS - performance.now());
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      if (this.#pages.size > 0) this.#send();
    }, waitMs);
  }

  #send(): void {
    const fields = Object.entries(this.#state()).map(([name, value]) => [name, JSON.stringify(value)] as const);
    for (const [page, known] of this.#pages) {
      const changed = fields.filter(([name, json]) => known.get(name) !== json);
      if (changed.length === 0) continue;
      page.write(`data: {${changed.map(([name, json]) => `${JSON.stringify(name)}:${json}`).join(',')}}\n\n`);
      this.#pages.set(page, new Map(fields));
      this.#sentAtMs = performance.now();
    }
  }
}
