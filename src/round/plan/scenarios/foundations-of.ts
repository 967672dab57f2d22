import { LabsError } from '../../../base/errors.ts';
import { shownText } from '../../../base/shown-text.ts';
import { suggest } from '../../../base/suggest.ts';
import { LAB_ENTRIES } from '../../../runner/submission/lab-entries.ts';
import { withFoundations } from '../../../testkit/lab-test/lab-entry.ts';
import { type DeclaredLab, lineOfKey, type ScenarioScript } from '../../../testkit/lab-test/user-scenario.ts';

/** The others need files, which a lecturer's nodes lack. */
const OURS = LAB_ENTRIES.filter(({ isOnOneMachine }) => !isOnOneMachine);

/**
 * The names of all labs below a lecturer's lab.
 *
 * @param earlier the labs before it in the config; undefined if it is loaded alone.
 * @throws LabsError if it names a lab that is neither earlier nor ours.
 */
export function foundationsOf(
  { name, buildsOn = [], nodes }: DeclaredLab,
  script: ScenarioScript,
  earlier: readonly DeclaredLab[] | undefined,
): Pick<DeclaredLab, 'buildsOn'> {
  const below = new Map<string, readonly string[]>([
    ...OURS.map((entry) => [entry.name, withFoundations(entry)] as const),
    ...(earlier ?? []).map((lab) => [lab.name, [lab.name, ...(lab.buildsOn ?? [])]] as const),
  ]);
  const unknown = earlier && buildsOn.find((each) => !below.has(each));
  if (unknown !== undefined) {
    const at = script.lines[(lineOfKey(script, ['buildsOn']) ?? 0) - 1];
    const message = `${at ? `${at.file}:${at.line}: ` : ''}the lab '${name}' cannot build on '${unknown}'`;
    throw new LabsError('unknown-foundation', shownText(message), {
      hint: `expected one of our labs, or one that comes earlier under "labs" in the config; ${suggest(unknown, [...below.keys()])}`,
    });
  }
  const named = [...buildsOn, ...(Object.values(nodes).some(({ runsRaft }) => runsRaft) ? ['raft'] : [])];
  return named.length === 0 ? {} : { buildsOn: [...new Set(named.flatMap((each) => below.get(each) ?? each))] };
}
