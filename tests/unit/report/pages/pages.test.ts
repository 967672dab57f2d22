import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { shownText } from '../../../../src/base/shown-text.ts';
import { classPages } from '../../../../src/class/pages/class-pages.ts';
import { heatMap } from '../../../../src/class/pages/heat-map.ts';
import { pageNames } from '../../../../src/class/pages/page-names.ts';
import { html } from '../../../../src/report/pages/markup.ts';
import { checkProperty } from '../../../property.ts';
import { HOSTILE_WORDS, hostileWords } from './hostile-words.ts';
import { randomClass } from './random-class.ts';

const anyText = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom(...HOSTILE_WORDS));

describe('text in a page', () => {
  checkProperty(
    'can neither open an element nor leave an attribute',
    fc.property(anyText, (text) => {
      const page = html`<p title="${text}">${[text, html`<b>${text}</b>`]}</p>`.toString();
      expect(page.match(/[<>]/g)).toHaveLength(8);
      expect(page.match(/["']/g)).toHaveLength(2);
    }),
  );

  checkProperty(
    'is bounded, and has no control or direction characters',
    fc.property(anyText, (text) => {
      const shown = shownText(text, 100);
      expect(shown.length).toBeLessThan(100 * '⟨U+E0000⟩'.length + 80);
      expect(shown.isWellFormed()).toBe(true);
      expect(shown.replaceAll(/[\n\t]/g, '')).not.toMatch(/[\p{Cc}\p{Bidi_Control}]/u);
    }),
  );

  test('names what cannot be seen, and counts what is left out', () => {
    expect(shownText('a\u0000b\u202Ec\r\nd\uD800')).toBe('a⟨U+0000⟩b⟨U+202E⟩c\nd⟨U+D800⟩');
    expect(shownText('x'.repeat(1_234), 3)).toBe('xxx … (1,234 characters, the first 3 shown)');
    expect(shownText('שלום, 世界, é')).toBe('שלום, 世界, é');
  });
});

describe('names of pages', () => {
  checkProperty(
    'are safe and different on every file system, whatever the ids are',
    fc.property(fc.uniqueArray(anyText, { maxLength: 20 }), (ids) => {
      const names = [...pageNames(ids).values()];
      expect(names).toHaveLength(ids.length);
      expect(new Set(names.map((name) => name.toLowerCase())).size).toBe(ids.length);
      for (const name of names) {
        expect(name).toMatch(/^[A-Za-z0-9_][A-Za-z0-9_.-]{0,90}\.html$/);
        expect(name).not.toMatch(/^(con|prn|aux|nul|com\d|lpt\d)\./i);
      }
    }),
  );

  test('are the ids where these are harmless, and have a hash where they are not', () => {
    expect([...pageNames(['team-1', 'Ada', 'ada', '../x', 'nul', 'a@b.edu', '']).values()]).toMatchInlineSnapshot(`
      [
        "team-1.html",
        "Ada-99a563ab2f6e.html",
        "ada-fdee430d40bd.html",
        "x-d6b96a97d147.html",
        "page-nul-99e624275901.html",
        "a-b.edu-b3bd6b5029b2.html",
        "page-e3b0c44298fc.html",
      ]
    `);
  });

  test('stay different when an id imitates the hash of another', () => {
    const imitation = (pageNames(['a b']).get('a b') ?? '').replace('.html', '');
    expect(new Set(pageNames(['a b', imitation]).values()).size).toBe(2);
  });
});

describe('the pages of a class of hostile submissions', () => {
  const document = randomClass({ seed: 7, submissions: 6, parts: ['2A', '2B'], seeds: 2, words: hostileWords });
  const pages = new Map(classPages(document));

  test('there is one per submission, and the class’s', () => {
    expect(pages.size).toBe(7);
    expect([...pages.keys()].filter((path) => !/^(index\.html|submissions\/[\w.-]+\.html)$/.test(path))).toEqual([]);
  });

  test('all markup is the project’s own', () => {
    for (const [path, page] of pages) {
      expect(page.match(/<script/g), path).toHaveLength(path === 'index.html' ? 2 : 1);
      const markup = page.replace(/<script type="application\/json"[^<]*<\/script>/, '');
      expect(markup.match(/<(img|iframe|form|base|link|object)\b|\son\w+=["']/g), path).toBeNull();
      expect(page.length, path).toBeLessThan(4_000_000);
    }
  });

  test('the same document gives the same bytes', () => {
    expect(new Map(classPages(structuredClone(document)))).toEqual(pages);
  });
});

describe('the page of a submission', () => {
  const document = randomClass({ seed: 3, submissions: 5, parts: ['2A'], seeds: 2, heldOutSeeds: 2 });
  const pages = new Map(classPages(document));

  test('holds nothing of another student', () => {
    for (const { id } of document.submissions) {
      const page = pages.get(`submissions/${id}.html`) ?? '';
      expect(page).toContain(id);
      for (const other of document.submissions.filter((one) => one.id !== id)) {
        expect(page).not.toContain(other.id);
        expect(page).not.toContain(other.student.email);
      }
    }
  });

  test('names no held-out seed', () => {
    const own = [...pages].filter(([path]) => path !== 'index.html').map(([, page]) => page);
    expect(own.join('')).toContain('held out, so only the staff can replay it');
    expect(own.filter((page) => page.includes('90000'))).toEqual([]);
  });
});

describe('figures', () => {
  test('the map has a character per test, and a reason where one did not pass', () => {
    const document = randomClass({ seed: 3, submissions: 3, parts: ['2A'], seeds: 2 });
    const map = heatMap(document, new Map());
    expect(map.parts).toEqual([{ id: '2A', columns: map.tests.length }]);
    expect(map.submissions.map(({ id, cells, reasons }) => [id, cells, reasons])).toMatchInlineSnapshot(`
      [
        [
          "team-001",
          "···~·~·~~·",
          {
            "3": "1 of 2 runs passed; seed 1: the history is not linearizable: a read of key "x" returns an old value",
            "5": "1 of 2 runs passed; seed 2: no leader within 5 election timeouts of a connected majority",
            "7": "1 of 2 runs passed; seed 1: servers disagree about index 4: a committed entry was lost",
            "8": "1 of 2 runs passed; seed 2: no leader within 5 election timeouts of a connected majority",
          },
        ],
        [
          "team-002",
          "··········",
          {},
        ],
        [
          "team-003",
          "·~······~·",
          {
            "1": "1 of 2 runs passed; seed 1: servers disagree about index 4: a committed entry was lost",
            "8": "1 of 2 runs passed; seed 2: servers disagree about index 4: a committed entry was lost",
          },
        ],
      ]
    `);
  });
});
