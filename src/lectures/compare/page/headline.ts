import type { ComparedSystem } from '../comparison.ts';
import { countText, limitText, timeText } from '../figures.ts';
import type { SweptSystem } from '../sweep.ts';
import { nameAmong } from './system-names.ts';

type Named = ComparedSystem & { name: string };

/** The main result of a comparison, as a sentence. */
export function comparisonHeadline(systems: readonly ComparedSystem[]): string {
  const results = systems.map((each) => ({ ...each, name: nameAmong(systems, each) }));
  const broken = results.find(({ verdict }) => verdict === 'illegal');
  if (broken !== undefined) return brokenSentence(broken);
  const unpromised = results.find(({ lostUnpromised }) => lostUnpromised !== null);
  const tolerant = results.filter(({ verdict }) => verdict !== 'none');
  return (
    spanOf(tolerant, 'Writes succeed again after', ({ recoveredAfterMs }) => recoveredAfterMs) ??
    (unpromised && `Under this fault, ${unpromised.name} loses ${wordsOf(unpromised.lostUnpromised)}.`) ??
    spanOf(results, 'A write takes', ({ writeMs }) => writeMs?.p50) ??
    spanOf(results, 'A read takes', ({ readMs }) => readMs?.p50) ??
    'No request was answered.'
  );
}

export function sweepHeadline(systems: readonly SweptSystem[]): string {
  const broken = systems.find(({ verdict }) => verdict === 'illegal');
  if (broken !== undefined) return brokenSentence({ name: nameAmong(systems, broken), broken: null });
  const clauses = systems.slice(0, 2).map((system) => {
    const { limit, points, unit } = system;
    const name = nameAmong(systems, system);
    if (limit !== null) return `${name} sustains ${limitText(limit)}`;
    const ends = [...points.slice(0, 1), ...points.slice(-1)];
    const [few, many] = ends.map(({ throughputPerS }) => countText(throughputPerS));
    return `${name} answers ${few} requests per second with ${ends[0]?.at} ${unit}, and ${many} with ${ends[1]?.at}`;
  });
  return `In this run, ${clauses.join('; ')}.`;
}

function brokenSentence({ name, broken }: Pick<Named, 'name' | 'broken'>): string {
  if (broken === 'progress') return `In this run, ${name} stops answering.`;
  return `In this run, ${name} breaks its promise${broken === null ? '' : ` of ${wordsOf(broken)}`}.`;
}

function wordsOf(claim: string | null): string | undefined {
  return claim?.replaceAll('-', ' ');
}

/** Names the quickest and the slowest system. Undefined when none has the time. */
function spanOf(
  results: readonly Named[],
  beginning: string,
  msOf: (result: ComparedSystem) => number | null | undefined,
): string | undefined {
  const timed = results.flatMap((result) => {
    const ms = msOf(result);
    return ms === null || ms === undefined ? [] : { ...result, ms };
  });
  timed.sort((a, b) => a.ms - b.ms);
  const ends = timed.filter((_, place) => place === 0 || place === timed.length - 1);
  if (ends.length === 0) return undefined;
  const sitesOf = ({ setting }: ComparedSystem): number => setting.serverSites.length;
  // Distance decides most times, so the headline must not compare one site with several in silence.
  const isFair = new Set(ends.map(sitesOf)).size === 1;
  const clauses = ends.map((end) => {
    const sites = isFair ? '' : ` (at ${sitesOf(end) === 1 ? 'one site' : `${sitesOf(end)} sites`})`;
    return `${timeText(end.ms)} in ${end.name}${sites}`;
  });
  return `${beginning} ${clauses.join(', and ')}.`;
}
