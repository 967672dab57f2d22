import { LabsError } from '../../base/errors.ts';

/** Older ones lack what the build needs. */
export const OLDEST_GO = '1.19';
/** The newest release that labs is tested with. action.yml names it, too. */
export const NEWEST_GO = '1.27.3';
/** For somebody whose installation of the newest one is damaged. */
const PREVIOUS_GO = '1.26.8';
/** Since then Go downloads and runs the toolchain that GOTOOLCHAIN names. */
const SWITCHES_MINOR = 21;

export const TESTED_GO = `Go ${OLDEST_GO} to 1.${minorVersion(NEWEST_GO)}`;

/**
 * The release in a text: `1.25.3` for `go1.25.3 X:nodwarf5`, `1.26rc2` for `go1.26rc2-X:nodwarf5`, `1.28` for
 * `devel go1.28-8a3c5 Tue Dec 1`. A text without one stays as it is.
 */
export function releaseOf(version: string): string {
  return /(?:^|\bgo)(1\.\d+(?:\.\d+|(?:rc|beta)\d+)?)/.exec(version)?.[1] ?? version;
}

/** 23 for `go1.23.4` and for `1.23`; a version without a number is newer than all. */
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

/** Advice that names the versions that work, and how to get one. @param installed absent: there is no Go that runs. */
export function howToGetGo(installed?: string): string {
  const release = installed === NEWEST_GO ? PREVIOUS_GO : NEWEST_GO;
  const download = `install Go ${release} from https://go.dev/dl`;
  const canSwitch = installed !== undefined && minorVersion(installed) >= SWITCHES_MINOR;
  const command = `run \`go env -w GOTOOLCHAIN=go${release}\`, after which Go downloads that version and uses it, or `;
  return `labs works with ${TESTED_GO}: ${canSwitch ? command : ''}${download}`;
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
