import { type Constraints, type GoPackage, tagsFlag } from './go-test/go-package.ts';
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

/** Notes on the code that `go test` would build for a package's module, and that `labs go test` does not. */
export function notesOnOtherCode({ root, listModule, modulesOf }: GoPackage, constraints: Constraints): string[] {
  const cgo = userSetting('CGO_ENABLED', findToolchain().settingsFile);
  const filesOf = (system: 'own' | 'native'): string => {
    const { sources, tests } = listModule(root, tagsFlag(constraints), system);
    return [...sources, ...tests].join();
  };
  // Many users turn cgo off for all their code, and most code has the same files either way.
  const isIgnored = cgo === (constraints.machine === 'native' ? '0' : '1') && filesOf('own') !== filesOf('native');
  const ofCgo = `unlike go test, the simulation ignores CGO_ENABLED=${cgo}, and builds other files of this module`;
  return [...(isIgnored ? [ofCgo] : []), ...modulesOf(root).notes];
}
