import { useMemo, useState } from 'preact/hooks';
import {
  asValue,
  briefly,
  fieldsOf,
  partsOf,
  type Variable,
  variableAt,
} from '../../../../failures/own-code/variable.ts';
import { showPath, showValue } from '../../../../harness/nodes/variables/value.ts';
import { counted, shortName } from './format.ts';
import type { PageState } from './page-state.ts';
import type { CodeProps } from './source-line.tsx';

/** A value with parts that is no longer than this stands on one line, with each part a button. */
const INLINE_CHARS = 36;
const VALUE_CHARS = 90;
/** Parts of a long value that are shown at first, and changes of a step. Each click shows ten times as many. */
const PARTS_SHOWN = 3;
const CHANGES_SHOWN = 8;
const ASK = 'Go to the event and the line that last wrote this';

interface Held {
  page: PageState;
  path: readonly string[];
  variable: Variable;
  /** The event that is looked at: its changes are marked. */
  event: number;
}

/** The student's variables after a step, and what the step has changed. */
export function Variables({ page, code, step }: CodeProps) {
  const { node, event } = step;
  const [before, after, changes] = useMemo(
    () =>
      [code.variables.at(node, event - 1), code.variables.at(node, event), code.variables.differencesIn(step)] as const,
    [step],
  );
  const [most, setMost] = useState(CHANGES_SHOWN);
  const isHang = page.data.failure?.kind === 'liveness';
  const listed = step.told === 'boot' ? [] : changes;
  return (
    <section class="variables">
      <h2>
        Variables of {page.run.name(node)} <span>click for the last writer</span>
      </h2>
      <ul class="changes" aria-label="Changes">
        {listed.slice(0, most).map(({ path, before: old, after: value, site }, place) => {
          const earlier = variableAt(before, path)?.writer;
          return (
            <li key={place}>
              <span>{showPath(path)}</span>
              {old === undefined || earlier === undefined ? null : (
                <button type="button" title={ASK} onClick={() => page.showWriter(path, earlier)}>
                  <del>{old}</del>
                </button>
              )}
              {old === undefined ? '=' : '→'}
              <button type="button" title={ASK} onClick={() => page.showWriter(path, { event, site })}>
                <ins>{value ?? 'removed'}</ins>
              </button>
            </li>
          );
        })}
      </ul>
      {listed.length > most ? (
        <button type="button" class="all" onClick={() => setMost(10 * most)}>
          {counted(listed.length - most, 'more change')}
        </button>
      ) : null}
      <Roots page={page} root={after} event={event} />
      <Servers page={page} code={code} event={event} title="All servers after this event" isOpen={false} />
      {isHang ? (
        <Servers page={page} code={code} event={Number.POSITIVE_INFINITY} title="All servers at the end" isOpen />
      ) : null}
    </section>
  );
}

/** Each root with its fields: the short ones side by side, then the long ones. */
function Roots({ page, root, event }: { page: PageState; root: Variable; event: number }) {
  const fields = fieldsOf(root);
  const groupOf = ([path]: (typeof fields)[number]) => (path.length > 1 ? showPath(path.slice(0, 1)) : '');
  return [...new Set(fields.map(groupOf))].map((group) => {
    const own = fields.filter((field) => groupOf(field) === group);
    const sorted = own.toSorted(([, a], [, b]) => Number(!isInline(a)) - Number(!isInline(b)));
    return (
      <div key={group} class="fields">
        {group === '' ? null : <b>{group}</b>}
        {sorted.map(([path, variable]) => (
          <Field
            key={showPath(path)}
            name={showPath(path.slice(group === '' ? 0 : 1))}
            {...{ page, path, variable, event }}
          />
        ))}
      </div>
    );
  });
}

function isInline(variable: Variable, chars = INLINE_CHARS): boolean {
  if (variable.parts === undefined) return true;
  return variable.parts.size <= chars / 3 && showValue(asValue(variable), 10 * chars).length <= chars;
}

function Field({ name, ...held }: Held & { name: string }) {
  const { page, path, variable, event } = held;
  const [most, setMost] = useState(PARTS_SHOWN);
  const label = (
    <button type="button" class="name" title={ASK} onClick={() => page.showWriter(path, variable.writer)}>
      {name}
    </button>
  );
  if (isInline(variable, path.at(-1)?.startsWith('[') || variable.text === 'struct' ? VALUE_CHARS : INLINE_CHARS)) {
    return (
      <span class="field" data-path={showPath(path)}>
        {label} <Inline {...held} />
      </span>
    );
  }
  const parts = partsOf(variable);
  // A list grows at its end. Of a map, the keys that were written last are shown.
  const recent = variable.text === 'map' ? parts.toSorted(([, a], [, b]) => a.writer.event - b.writer.event) : parts;
  const chosen = new Set(variable.text === 'struct' ? parts : recent.slice(-most));
  return (
    <div class="field long" data-path={showPath(path)}>
      {label}{' '}
      {variable.text === 'struct' ? null : (
        <button type="button" class="count" disabled={chosen.size === parts.length} onClick={() => setMost(10 * most)}>
          {counted(parts.length, variable.text === 'map' ? 'key' : 'element')}
          {chosen.size < parts.length ? ', show more' : ''}
        </button>
      )}
      {parts
        .filter((part) => chosen.has(part))
        .map(([segment, part]) => (
          <div key={segment} class="part">
            <Field name={showPath([segment])} page={page} path={[...path, segment]} variable={part} event={event} />
          </div>
        ))}
    </div>
  );
}

/** A value on one line, in which every number and string leads to its last writer. */
function Inline({ page, path, variable, event }: Held) {
  const { text, parts, writer } = variable;
  if (parts === undefined) {
    return (
      <button
        type="button"
        class={writer.event === event ? 'changed' : ''}
        title={ASK}
        onClick={() => page.showWriter(path, writer)}
      >
        {text}
      </button>
    );
  }
  return (
    <>
      {text === 'list' ? '[' : '{'}
      {partsOf(variable).map(([segment, part], place) => (
        <span key={segment}>
          {place === 0 ? '' : ', '}
          {text === 'list' ? null : <small>{segment.slice(1, text === 'map' ? -1 : undefined)}: </small>}
          <Inline page={page} path={[...path, segment]} variable={part} event={event} />
        </span>
      ))}
      {text === 'list' ? ']' : '}'}
    </>
  );
}

interface ServersProps extends Omit<CodeProps, 'step'> {
  event: number;
  title: string;
  isOpen: boolean;
}

/** The variables of the servers side by side. */
function Servers({ page, code, event, title, isOpen }: ServersProps) {
  const [isShown, setShown] = useState(isOpen);
  const { run, folded } = page;
  const servers = [...run.record.nodes.keys()].filter((node) => !run.isClient(node) && !folded.value.has(node));
  const roots = isShown ? servers.map((node) => code.variables.at(node, event)) : [];
  const paths = new Map(roots.flatMap((root) => fieldsOf(root)).map(([path]) => [showPath(path), path]));
  return (
    <details class="servers" open={isShown} onToggle={(toggled) => setShown(toggled.currentTarget.open)}>
      <summary>{title}</summary>
      <table>
        <tr>
          {servers.map((node) => (
            <th key={node} class={run.statusAt(node, event).isUp ? '' : 'faint'}>
              {shortName(run.name(node))}
            </th>
          ))}
        </tr>
        {[...paths].map(([name, path]) => (
          <tbody key={name}>
            <tr>
              <th colSpan={servers.length} scope="rowgroup">
                {name}
              </th>
            </tr>
            <tr>
              {roots.map((root, place) => {
                const variable = variableAt(root, path);
                return (
                  <td key={place}>
                    {variable === undefined ? null : (
                      <button type="button" title={ASK} onClick={() => page.showWriter(path, variable.writer)}>
                        {briefly(variable)}
                      </button>
                    )}
                  </td>
                );
              })}
            </tr>
          </tbody>
        ))}
      </table>
    </details>
  );
}
