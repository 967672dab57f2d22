import { html, type Markup } from '../../report/pages/markup.ts';

/** The style of `.folded` has this number, too. */
const ITEMS_SHOWN = 10;

/**
 * A table that shows only its first items, and says how many it has. The reader unfolds it without JavaScript.
 *
 * @param items each one has one or more rows.
 */
export function foldedTable(style: string, heads: readonly string[], items: readonly Markup[]): Markup {
  const head = html`<thead><tr>${heads.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>`;
  const all = html`<label class="all"><input type="checkbox"> Show all ${items.length}</label>`;
  return html`<div class="scroll folded"><table class="${style}">${heads.length > 0 ? head : undefined}${items.map(
    (rows) => html`
<tbody>${rows}</tbody>`,
  )}
</table>${items.length > ITEMS_SHOWN ? all : undefined}</div>`;
}
