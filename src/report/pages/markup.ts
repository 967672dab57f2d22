import { shownText } from '../../base/shown-text.ts';

const ITEMS_SHOWN = 4;

/** HTML that was written in this program, as opposed to text from elsewhere. Only {@link html} makes instances. */
export class Markup {
  readonly #text: string;

  private constructor(text: string) {
    this.#text = text;
  }

  toString(): string {
    return this.#text;
  }

  static of(parts: TemplateStringsArray, values: readonly Content[]): Markup {
    return new Markup(parts.map((part, place) => part + contentOf(values[place])).join(''));
  }
}

/** Values that a template accepts. Markup stays markup; strings and numbers become text. */
export type Content = Markup | string | number | readonly Content[] | undefined;

/**
 * Makes a piece of a page: ``html`<p title="${text}">${more}</p>` ``. A string in the template can never act as markup,
 * neither in an element nor in a quoted attribute. Strings are cut and cleaned by {@link shownText}. Attributes must be
 * quoted. Scripts and styles hold no values, because {@link renderPage} places those.
 */
export function html(parts: TemplateStringsArray, ...values: readonly Content[]): Markup {
  return Markup.of(parts, values);
}

/** A sentence of the terminal for a page. What stands between backticks becomes code. */
export function withCode(text: string): Markup {
  return html`${text.split(/`([^`]+)`/).map((piece, place) => (place % 2 === 0 ? piece : html`<code>${piece}</code>`))}`;
}

/** Items with commas between them. */
export function withCommas(items: readonly Markup[]): Markup {
  return html`${items.map((item, place) => (place === 0 ? item : html`, ${item}`))}`;
}

/** The same for a list that may be long. All but its first items are folded. */
export function foldedList(items: readonly Markup[]): Markup {
  if (items.length <= 2 * ITEMS_SHOWN) return withCommas(items);
  const rest = items.slice(ITEMS_SHOWN);
  return html`${withCommas(items.slice(0, ITEMS_SHOWN))}<details><summary>and ${rest.length} more</summary>${withCommas(rest)}</details>`;
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

const SPECIAL = /[&<>"']/;
const SPECIALS = /[&<>"']/g;

function contentOf(value: Content): string {
  if (value === undefined) return '';
  if (value instanceof Markup) return value.toString();
  if (typeof value === 'object') return value.map(contentOf).join('');
  if (typeof value === 'number') return String(value);
  const text = shownText(value);
  return SPECIAL.test(text) ? text.replaceAll(SPECIALS, (character) => ENTITIES[character] ?? '') : text;
}
