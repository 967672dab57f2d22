import { LabsError } from '../../../base/errors.ts';

/** The oldest Go that the patches of the library fit. The modules that labs writes for itself name it, too. */
export const OLDEST_GO = '1.27';
/** The newest release that labs is tested with. action.yml names it, too. */
export const NEWEST_GO = '1.27.5';
/** Since then Go downloads and runs the toolchain that GOTOOLCHAIN names. */
const SWITCHES_MINOR = 21;

/**
 * The release in a text: `1.27.3` for `go1.27.3 X:nodwarf5`, `1.27rc2` for `go1.27rc2-X:nodwarf5`, `1.28` for
 * `devel go1.28-8a3c5 Tue Dec 1`. A text without one stays as it is.
 */
export function releaseOf(version: string): string {
  return /(?:^|\bgo)(1\.\d+(?:\.\d+|(?:rc|beta)\d+)?)/.exec(version)?.[1] ?? version;
}

/** 27 for `go1.27.4` and for `1.27`; a version without a number is newer than all. */
export function minorVersion(version: string): number {
  return Number(/^1\.(\d+)/.exec(releaseOf(version))?.[1] ?? Number.POSITIVE_INFINITY);
}

/** Compares as Go does: 1.26 < 1.26beta1 < 1.26rc1 < 1.26.0 < 1.26.1. */
export function isLater(version: string, other: string): boolean {
  const rank = (text: string) => {
    const [, stage = '', number = '0'] = /^1\.\d+(beta|rc|\.)(\d+)/.exec(releaseOf(text)) ?? [];
    return (minorVersion(text) * 4 + ['', 'beta', 'rc', '.'].indexOf(stage)) * 1_000 + Number(number);
  };
  return rank(version) > rank(other);
}

/** True up to the newest minor version that labs is tested with, whatever the patch release. */
export function isTested(version: string): boolean {
  return minorVersion(version) <= minorVersion(NEWEST_GO);
}

/** True for a toolchain that labs refuses. A stored run may have been graded with one. */
export function isTooOld(version: string): boolean {
  return minorVersion(version) < minorVersion(OLDEST_GO);
}

/** Advice that names the version that works, and how to get it. @param installed absent: there is no Go that runs. */
export function howToGetGo(installed?: string): string {
  const isDamaged = installed === NEWEST_GO;
  const download = `install Go ${NEWEST_GO}${isDamaged ? ' again' : ''} from https://go.dev/dl`;
  const canSwitch = installed !== undefined && !isDamaged && minorVersion(installed) >= SWITCHES_MINOR;
  const command = `run \`go env -w GOTOOLCHAIN=go${NEWEST_GO}\`, after which Go downloads that version and uses it, or `;
  return `labs works with Go ${OLDEST_GO}: ${canSwitch ? command : ''}${download}`;
}

/** The error for a Go that labs cannot build with or run. It costs no points. @param reason may have several lines. */
export function unsupportedGo({ version }: { version: string }, reason: string): LabsError {
  const which = isTested(version) ? `this installation of Go ${version}` : `Go ${version}`;
  return new LabsError(
    'unknown-go',
    `labs does not work with ${which}; the fault is in labs or in Go, not in the submission\n${reason}`,
    {
      hint: howToGetGo(version),
    },
  );
}
