import { known } from '../../../base/assert.ts';
import { runsOf, type SingleRun } from '../../../testkit/lab-test/short-runs.ts';
import type { TestRun } from '../../../testkit/lab-test/test-run.ts';

/** One run of a test that has short runs. Any worker can play it. */
export interface Share {
  /** 0 for the main run, and then the number of the short run. */
  place: number;
  /** The place of each survey that has ended → what it has found. */
  surveys: Readonly<Record<number, unknown>>;
  /** True if all earlier runs have passed, so that a failure of this one is the test's. */
  isInTurn: boolean;
}

/** What a share tells about the later ones. */
export interface Outlook {
  /** Present if the share is a survey. */
  found?: unknown;
  /** The last share that can be played with the surveys so far. */
  lastPlace: number;
  /** True if that one is a survey, so that more may follow. */
  endsInSurvey: boolean;
}

/** Plays one share of a test. The surveys before it are not played again. */
export async function playShare(
  main: SingleRun,
  { place: wanted, surveys }: Share,
  play: (single: SingleRun) => Promise<TestRun>,
  { isGo }: { isGo: boolean },
): Promise<{ run: TestRun; shown: SingleRun; outlook: Outlook }> {
  const outlook: Outlook = { lastPlace: -1, endsInSurvey: false };
  let played: { run: TestRun; shown: SingleRun } | undefined;
  for (const { survey, ...single } of runsOf(main, isGo)) {
    const place = ++outlook.lastPlace;
    if (place === wanted) played = { run: await play(single), shown: single };
    if (survey === undefined) continue;
    if (place === wanted) outlook.found = survey.found;
    else if (place in surveys) survey.found = surveys[place];
    else {
      outlook.endsInSurvey = true;
      break;
    }
  }
  return { ...known(played, `share ${wanted} of ${main.test.name}`), outlook };
}
