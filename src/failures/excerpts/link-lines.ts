import { timeOf } from '../record/row.ts';
import type { Trace } from '../slice/trace.ts';
import type { KeyStory } from '../store/key-story.ts';
import type { Link } from '../store/link.ts';
import type { Trail } from '../trail/trail.ts';
import { decisionOf } from './decision-of.ts';
import type { Passage } from './passage.ts';
import { writerOf } from './service-lines.ts';
import { findsShard, ofExecution, ofRepetition, ofSkipped } from './wrong-execution.ts';
import { ofOtherEntry, ofReply, ofReturn } from './wrong-reply.ts';
import { ofSender } from './wrong-value.ts';

const PASSAGES_MAX = 4;

export function ofLink(trace: Trace, trail: Trail, link: Link, story: KeyStory | undefined): Passage[] {
  return passagesOf(trace, trail, link, story).slice(0, PASSAGES_MAX);
}

function passagesOf(trace: Trace, trail: Trail, link: Link, story: KeyStory | undefined): Passage[] {
  switch (link.kind) {
    case 'unanswered':
      return ofReturn(trace, link.write);
    case 'same-ids':
      // An id is made long before, so the ranking of statements has to follow it.
      return [];
    case 'too-early':
    case 'unlogged':
      return ofReply(trace, link.answer);
    case 'other-entry':
      return ofOtherEntry(trace, link);
    case 'no-effect':
      return ofSkipped(trace, trail, link, story);
    case 'before-arrival':
      return ofExecution(trace, trail, link.store, findsShard);
    case 'after-handover': {
      const { store, handover } = link;
      const lead = 'step' in handover ? `The copy is made at ${timeOf(trace.run, handover.step.event)}` : undefined;
      const copy =
        'step' in handover
          ? decisionOf(trace, writerOf(trace, handover.replicas), lead)
          : ofSender(trace, handover, store.path);
      return [...ofExecution(trace, trail, store, findsShard), ...copy];
    }
    case 'twice':
      return story ? ofRepetition(trace, trail, link, story) : [];
  }
}
