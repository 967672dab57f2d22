/**
 * The work of a sandboxed child process. The child takes requests on standard input and answers on standard output,
 * one at a time. It decides nothing and knows nothing but the node protocol.
 */

import { writeSync } from 'node:fs';
import { RUN_LIMITS } from '../../run-limits.ts';
import { runLoop } from '../../simulation/drain.ts';
import type { Bundle } from '../bundle.ts';
import type { Host, Hosting } from '../host.ts';
import type { EventKind, NodeEvent } from '../protocol.ts';
import { BrokenChannel, FrameReader, FrameWriter } from './frames.ts';
import { HOST_FAILED, REQUEST } from './request.ts';

const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;

const reader = new FrameReader(STDIN);
const writer = new FrameWriter(STDOUT);
let answers = 0;

/** @throws Error for a step that the harness would not take. */
function answer(effects: string, notes: string): void {
  const chars = effects.length + notes.length;
  if (chars > RUN_LIMITS.stepChars)
    throw new Error(`one step produced ${chars} characters, more than ${RUN_LIMITS.stepChars}`);
  writer.uint32(answers++).text(effects).text(notes).send();
}

let lastBundle: Bundle | undefined;

/** The bundle of a request; the one before if it has no code, so that nothing is compiled twice. */
function readBundle(): Bundle {
  const bundle = { code: reader.text(), fileName: reader.text() };
  if (lastBundle === undefined || bundle.code !== '') lastBundle = bundle;
  return lastBundle;
}

function readEvent(): NodeEvent {
  return {
    kind: reader.uint32() as EventKind,
    id: reader.number(),
    detail: reader.number(),
    method: reader.text(),
    json: reader.text(),
  };
}

function* serve(hostingOf: (bundle: Bundle) => Hosting, drain: () => boolean): Generator<void, never> {
  let host: Host | undefined;
  answer('', '');
  for (;;) {
    reader.receive();
    const request = reader.uint32();
    if (request === REQUEST.check) {
      const bundle = readBundle();
      const error = hostingOf(bundle).check?.(bundle);
      answer('', error === undefined ? '' : JSON.stringify(error));
      continue;
    }
    if (request === REQUEST.load) {
      host?.close();
      const bundle = readBundle();
      host = hostingOf(bundle).open(bundle);
      answer('', '');
      continue;
    }
    if (request === REQUEST.counters) {
      const values = reader.text();
      host?.restoreCounters?.(values);
      answer('', '');
      continue;
    }
    const nodeId = reader.uint32();
    if (request === REQUEST.stop) {
      host?.stop(nodeId);
      answer('', '');
      continue;
    }
    let step: [effects: string, notes: string];
    try {
      if (request === REQUEST.boot) host?.boot(nodeId, JSON.parse(reader.text()));
      else host?.deliver(nodeId, reader.number(), readEvent());
      if (!drain()) yield;
      step = [host?.collect(nodeId) ?? '', host?.takeNotes(nodeId) ?? ''];
    } catch (error) {
      // JavaScript has ways to make its host throw.
      if (lastBundle === undefined || !hostingOf(lastBundle).containsErrors || !(error instanceof Error)) throw error;
      step = ['', HOST_FAILED + error.message];
    }
    answer(...step);
  }
}

function onEnd(error: unknown): void {
  // The harness has gone, or has no more questions.
  if (error instanceof BrokenChannel) process.exit(0);
  // Not thrown: who listens for rejections here listens for the nodes'.
  writeSync(STDERR, error instanceof Error ? `${error.message}\n${error.stack}` : String(error));
  process.exit(1);
}

/** Answers requests until the harness has gone, and then ends the process. */
export function serveNodes(hostingOf: (bundle: Bundle) => Hosting): void {
  runLoop((drain) => serve(hostingOf, drain)).catch(onEnd);
}
