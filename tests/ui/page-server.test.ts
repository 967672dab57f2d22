import { request } from 'node:http';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as z from 'zod';
import { newAddress } from '../../src/report/server/last-address.ts';
import { PageServer } from '../../src/report/server/page-server.ts';
import { action, type Site } from '../../src/report/server/site.ts';

const SITE: Site = {
  name: 'student-page',
  title: '</title><script>',
  subject: 'a folder',
  actions: { double: action(z.number(), (number) => 2 * number) },
  start() {},
  state: () => ({}),
  page: () => undefined,
  close() {},
};

describe('the server of labs ui', () => {
  const server = new PageServer(SITE);
  const { secret } = newAddress();
  let port = 0;
  beforeAll(async () => {
    ({ port } = await server.listen({ port, secret }));
  });
  afterAll(() => server.close());

  /** Status and text of the answer. A request with a body is a POST. */
  const ask = (path: string, headers: Record<string, string> = {}, body?: string) =>
    new Promise<string>((resolve, reject) => {
      const method = body === undefined ? 'GET' : 'POST';
      request({ host: '127.0.0.1', port, path, method, headers }, async (response) => {
        resolve(`${response.statusCode} ${(await response.toArray()).join('')}`);
      })
        .on('error', reject)
        .end(body);
    });
  const post = (name: string, body: string) => ask(`/${secret}/${name}`, { origin: `http://127.0.0.1:${port}` }, body);

  test('answers its own page, in which the name of the folder is text', async () => {
    expect(await ask(`/${secret}/`)).toMatch(/^200 .*<title>&lt;\/title&gt;&lt;script&gt;<\/title>/s);
    expect(await ask(`/${secret}`)).toBe('302 ');
    expect(await post('double', '21')).toBe('200 42');
  });

  test.each<[string, string, Record<string, string>, string?]>([
    ['no secret', '/', {}],
    ['a wrong secret', `/${newAddress().secret}/events`, {}],
    ['a foreign Host', `/${secret}/`, { host: 'other.invalid' }],
    ['another site', `/${secret}/`, { 'sec-fetch-site': 'cross-site' }],
    ['a page on another port', `/${secret}/events`, { 'sec-fetch-site': 'same-site' }],
    ['a foreign Origin', `/${secret}/double`, { origin: 'http://other.invalid' }, '1'],
    ['a POST without an Origin', `/${secret}/double`, {}, '1'],
  ])('refuses %s', async (_, path, headers, body) => {
    expect(await ask(path, headers, body)).toMatch(/^403 /);
  });

  test('says what is wrong with a request', async () => {
    expect(await post('double', '{')).toBe('400 the body of the HTTP request is not JSON');
    expect(await post('double', '"x"')).toMatch(/^400 .*expected number/);
    expect(await post('constructor', '1')).toBe("400 the web server of labs has no endpoint 'constructor'");
    expect(await ask(`/${secret}/../package.json`)).toMatch(/^404 /);
  });

  test('knows whether a tab has connected, so that a restart opens no second one', async () => {
    expect(await server.getsPageWithin(0)).toBe(false);
    const tab = request({ host: '127.0.0.1', port, path: `/${secret}/events` }).on('error', () => {});
    tab.end();
    await expect.poll(() => server.getsPageWithin(0)).toBe(true);
    tab.destroy();
  });

  test('says that a port is taken, and can listen on another then', async () => {
    const second = new PageServer(SITE);
    await expect(second.listen({ port, secret })).rejects.toThrow(`--port ${port}: another program uses this port`);
    expect((await second.listen(newAddress())).port).not.toBe(port);
    await second.close();
  });
});
