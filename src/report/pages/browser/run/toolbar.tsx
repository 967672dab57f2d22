import type { Detail } from '../../../../failures/explain/explained-events.ts';
import { nameOf } from '../../../../failures/record/describe-step.ts';
import { toggle } from '../live/use-keys.ts';
import type { PageState } from './page-state.ts';

const DETAILS: readonly [name: string, title: string][] = [
  ['Story', 'The events that matter most'],
  ['Leaders', 'Leaders and faults'],
  ['Changes', 'Every event that changed something'],
  ['All', 'Every event'],
];

export function Toolbar({ page }: { page: PageState }) {
  const { isPlaying, detail, method, query } = page;
  const trail = page.trail.value;
  const isLog = page.log.isOpen.value;
  const methods = [...new Set(page.data.record.messages.map((message) => message.method))].sort();
  return (
    <div class="toolbar" role="toolbar" aria-label="Move in time">
      <span class="group">
        <button
          type="button"
          title="The previous event (↑)"
          aria-label="The previous event"
          onClick={() => page.move(-1)}
        >
          ↑
        </button>
        <button
          type="button"
          title="Play (space)"
          aria-label="Play"
          aria-pressed={isPlaying.value}
          onClick={() => toggle(isPlaying)}
        >
          {isPlaying.value ? '❚❚' : '▶'}
        </button>
        <button type="button" title="The next event (↓)" aria-label="The next event" onClick={() => page.move(1)}>
          ↓
        </button>
      </span>
      <span class="group jumps">
        {page.run.hasRoles && (
          <button type="button" title="The next leader (l), the previous one (L)" onClick={() => page.moveToLeader(1)}>
            Next leader
          </button>
        )}
        <button type="button" title="The next fault (f), the previous one (F)" onClick={() => page.moveToFault(1)}>
          Next fault
        </button>
      </span>
      <span class="group details">
        {DETAILS.map(([name, title], place) => (
          <button
            key={name}
            type="button"
            title={title}
            aria-pressed={detail.value === place && trail === undefined && !isLog}
            onClick={() => page.showDetail(place as Detail)}
          >
            {name}
          </button>
        ))}
        <button
          type="button"
          title="Your prints, the faults and the marked steps"
          aria-pressed={isLog}
          onClick={() => page.showLog()}
        >
          Log
        </button>
      </span>
      <select
        aria-label="Messages to show"
        hidden={isLog}
        value={method.value}
        onChange={(event) => {
          page.trail.value = undefined;
          method.value = event.currentTarget.value;
        }}
      >
        <option value="">All messages</option>
        {methods.map((name) => (
          <option key={name} value={name}>
            only {nameOf({ method: name })}
          </option>
        ))}
      </select>
      <input
        class="search"
        type="search"
        placeholder={isLog ? 'Filter  /' : 'Search  /'}
        title="Enter finds the next match, Shift+Enter the previous one"
        aria-label="Search the events"
        value={query.value}
        onInput={(event) => {
          query.value = event.currentTarget.value;
        }}
        onKeyDown={(event) => {
          if (event.key === 'Enter') page.search(event.shiftKey ? -1 : 1);
          if (event.key === 'Escape') event.currentTarget.blur();
        }}
      />
      <output>{page.isSearchInVain.value ? 'No match' : null}</output>
      {trail === undefined ? null : (
        <p class="trail">
          <code>{trail.title}</code>
          <button type="button" onClick={() => page.follow(undefined)}>
            Show all events again
          </button>
        </p>
      )}
    </div>
  );
}
