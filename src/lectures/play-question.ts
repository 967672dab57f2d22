import { known } from '../base/assert.ts';
import { EXIT, LabsError } from '../base/errors.ts';
import type { SimNode } from '../harness/nodes/sim-node.ts';
import { BudgetExceeded } from '../harness/simulation/budget.ts';
import { type Evidence, evidence } from '../testkit/lab-test/failure.ts';
import type { RunRecord } from '../testkit/lab-test/observed-run/run-record.ts';
import { RunRecorder } from '../testkit/lab-test/observed-run/run-recorder.ts';
import { type BlockTree, readBlockTree } from './compare/block-tree.ts';
import type { SystemBug } from './compare/system-bug.ts';
import type { Question, RuleOff } from './question.ts';
import { isRecorded, readRecording } from './recordings.ts';
import { callWords, resultWords } from './scene/call-words.ts';
import type { Scene } from './scene/scene.ts';
import { sceneOf } from './scene/scene-of.ts';
import { onStage, type Stage, type StageOptions } from './stage.ts';

/** Clients on every site, so that a question may direct some of them side by side. */
const CLIENTS = 9;

/**
 * Plays a question with its rule, or with that rule switched off, and returns what was seen.
 *
 * @throws LabsError when the run does not end.
 */
export async function playQuestion(
  question: Question,
  ruleOff?: RuleOff,
  watching: Pick<StageOptions, 'recorder' | 'onStage'> = {},
): Promise<string> {
  if (isRecorded(question)) return readRecording(question, ruleOff !== undefined).seen;
  const { system, topology } = question;
  const { playedOn = system, patches = [] } = ruleOff ?? {};
  try {
    return await onStage(playedOn, (stage) => question.play(stage), {
      clients: CLIENTS,
      topology,
      patches,
      ...watching,
    });
  } catch (error) {
    if (!(error instanceof BudgetExceeded)) throw error;
    throw new LabsError(
      'no-answer',
      `the simulation for the lecture question ${question.id} did not finish: ${error.message}`,
      {
        hint: `the question’s script waits for something that ${playedOn.title} never does; one of the two may have changed`,
        exitCode: EXIT.failed,
        cause: error,
      },
    );
  }
}

/** Finds what switches a question's rule off. Questions may name a planted bug of their own system only. */
export function ruleOffOf(question: Question, bugs: readonly SystemBug[]): RuleOff {
  if (!('plantedBug' in question)) return question;
  const { id, system, plantedBug } = question;
  const bug = bugs.find((each) => each.id === plantedBug && each.system === system.id);
  if (bug === undefined) throw new Error(`question ${id}: ${system.id} has no planted bug ${plantedBug}`);
  return bug;
}

/** A question that was played, with everything that happened. */
export interface RecordedQuestion {
  seen: string;
  /** Its nodes have the names that the question gives them. */
  record: RunRecord;
  scene: Scene;
  /** Virtual time at which the set-up ended. */
  beginMs: number;
  /** The last things that clients were told. */
  told: readonly Evidence[];
}

/** Number of answers to clients that are kept. */
const TOLD_MAX = 8;

/** Plays a question as {@link playQuestion} does, and writes down the run. */
export async function recordQuestion(question: Question, ruleOff?: RuleOff): Promise<RecordedQuestion> {
  if (isRecorded(question)) return readRecording(question, ruleOff !== undefined);
  const recorder = new RunRecorder();
  const told: Evidence[] = [];
  let begun: Stage | undefined;
  let chain: BlockTree | undefined;
  const play = async (stage: Stage) => {
    const seen = await question.play(stage);
    const { world, system, names } = stage;
    chain = system.chain && (await readBlockTree(world, system.chain, (peer) => names.get(peer)));
    return seen;
  };
  const seen = await playQuestion({ ...question, play }, ruleOff, {
    recorder,
    onStage(stage) {
      begun = stage;
      listen(stage, told);
    },
  });
  const stage = known<Stage>(begun, 'stage');
  const record = recorder.recordOf(stage.world.network);
  const { module } = (ruleOff?.playedOn ?? question.system).programs as { module: string };
  return {
    seen,
    record: {
      ...record,
      nodes: record.nodes.map((node) => ({ ...node, name: withNames(node.name, stage) })),
      faults: record.faults.map((fault) => ({ ...fault, text: withNames(fault.text, stage) })),
    },
    scene: { ...sceneOf(stage, record, module), chain },
    beginMs: stage.beginning.atMs,
    told: told.slice(-TOLD_MAX).map((each) => ({ ...each, text: withNames(each.text, stage) })),
  };
}

/**
 * Puts the question's names into a text. Nodes that share a name keep their own, since the page of a run has a lane for
 * each.
 */
function withNames(text: string, { names }: Stage): string {
  const all = [...names.values()];
  const own = [...names].filter(([, name]) => all.indexOf(name) === all.lastIndexOf(name));
  const newNames = new Map(own.map(([{ spec }, name]) => [spec.name, name]));
  const oldNames = new RegExp(`\\b(?:${[...newNames.keys()].join('|')})\\b`, 'g');
  return text.replaceAll(oldNames, (name) => newNames.get(name) ?? name);
}

/** Notes what clients are told. Of answers that only repeat the one before, the last one stays. */
function listen({ world, system }: Stage, told: Evidence[]): void {
  world.observers.add({
    onReturn(node: SimNode, method: string, args: string, value: string) {
      const call = system.clients.includes(node) ? callWords(method, JSON.parse(args)) : undefined;
      if (call === undefined) return;
      const next = evidence(
        'before',
        { event: world.event, node },
        { kind: 'gets-result', call, result: resultWords(method, JSON.parse(value)) },
      );
      if (told.at(-1)?.text === next.text) told.pop();
      told.push(next);
    },
  });
}
