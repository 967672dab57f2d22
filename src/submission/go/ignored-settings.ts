import { findToolchain, userSetting } from './toolchain.ts';

/** Go reads these, and they can change a test's result. The simulation does not, so that a seed gives everybody the same run. */
const IGNORED = ['GOEXPERIMENT', 'GOFIPS140', 'GOARCH', 'GODEBUG', 'GOGC', 'GOMEMLIMIT', 'GOMAXPROCS', 'GORACE', 'TZ'];

/** Notes on the user's settings that would have an effect on `go test`, and have none here. */
export function notesOnIgnoredSettings(): string[] {
  const { environment, settingsFile } = findToolchain();
  const ignored = [...IGNORED, ...(environment.GOTMPDIR === undefined ? ['GOTMPDIR'] : [])]
    .map((name) => `${name}=${userSetting(name, settingsFile)}`)
    .filter((setting) => !/^\w+=$|^TZ=:?(Etc\/)?UTC$/.test(setting));
  return ignored.length === 0 ? [] : [`unlike go test, the simulation ignores ${ignored.join(' and ')}`];
}
