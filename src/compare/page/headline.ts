import type { ComparedSystem } from '../comparison.ts';
import { countText, limitText, timeText } from '../figures.ts';
import type { SweptSystem } from '../sweep.ts';

/** The main result of a comparison, as a sentence. */
export function comparisonHeadline(results: readonly ComparedSystem[]): string {
  const broken = results.find(({ verdict }) => verdict === 'illegal');
  if (broken !== undefined) return brokenSentence(broken);
  const unpromised = results.find(({ lostUnpromised }) => lostUnpromised !== null);
  const tolerant = results.filter(({ verdict }) => verdict !== 'none');
  return (
    spanOf(tolerant, 'Writes succeed again after', ({ recoveredAfterMs }) => recoveredAfterMs) ??
    (unpromised && `Under this fault, ${unpromised.id} loses ${wordsOf(unpromised.lostUnpromised)}.`) ??
    spanOf(results, 'A write takes', ({ writeMs }) => writeMs?.p50) ??
    spanOf(results, 'A read takes', ({ readMs }) => readMs?.p50) ??
    'No request was answered.'
  );
}

export function sweepHeadline(systems: readonly SweptSystem[]): string {
  const broken = systems.find(({ verdict }) => verdict === 'illegal');
  if (broken !== undefined) return brokenSentence({ id: broken.id, broken: null });
  const clauses = systems.slice(0, 2).map(({ id, limit, points, unit }) => {
    if (limit !== null) return `${id} sustains ${limitText(limit)}`;
    const ends = [...points.slice(0, 1), ...points.slice(-1)];
    const [few, many] = ends.map(({ throughputPerS }) => countText(throughputPerS));
    return `${id} answers ${few} requests per second with ${ends[0]?.at} ${unit}, and ${many} with ${ends[1]?.at}`;
  });
  return `In this run, ${clauses.join('; ')}.`;
}

function brokenSentence({ id, broken }: Pick<ComparedSystem, 'id' | 'broken'>): string {
  if (broken === 'progress') return `In this run, ${id} stops answering.`;
  return `In this run, ${id} breaks its promise${broken === null ? '' : ` of ${wordsOf(broken)}`}.`;
}

function wordsOf(claim: string | null): string | undefined {
  return claim?.replaceAll('-', ' ');
}

/** Names the quickest and the slowest system. Undefined when none has the time. */
function spanOf(
  results: readonly ComparedSystem[],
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
    return `${timeText(end.ms)} in ${end.id}${sites}`;
  });
  return `${beginning} ${clauses.join(', and ')}.`;
}
