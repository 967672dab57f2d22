#!/usr/bin/env bash
# Installs the npm packages of the code in the working directory, with the project's own package manager: npm, pnpm or Yarn.
# No script of a package runs, because a pull request decides what is installed.
set -euo pipefail

is_top() { [ -e "$1/.git" ] || [ "$1" = / ]; }

# The code may lie in a subfolder of its package. Go needs no packages.
until [ -f package.json ]; do
  if is_top "$PWD" || [ -f go.mod ] || [ -f src/go.mod ]; then exit 0; fi
  cd ..
done

# Prints the manager that a folder's package.json names, as NAME@VERSION.
declared_in() {
  # shellcheck disable=SC2016
  node -e '
    const { packageManager, devEngines } = JSON.parse(fs.readFileSync(process.argv[1], "utf8").trim());
    const [{ name, version } = {}] = [devEngines?.packageManager ?? []].flat();
    const [, known, number = ""] = /^(npm|pnpm|yarn)@[~^>=]*(\d+(?:\.\d+)*(?:-[\w.]+)?)?/.exec(packageManager ?? `${name}@${version}`) ?? [];
    if (known) console.log(`${known}@${number}`);
  ' "$1/package.json"
}

# The nearest folder that has an opinion decides. For a package of a workspace, that is the workspace's root.
root=$PWD
while :; do
  manager=$([ ! -f "$root/package.json" ] || declared_in "$root")
  if [ -n "$manager" ]; then break
  elif [ -f "$root/pnpm-lock.yaml" ] || [ -f "$root/pnpm-workspace.yaml" ]; then manager=pnpm@ && break
  elif [ -f "$root/package-lock.json" ] || [ -f "$root/npm-shrinkwrap.json" ]; then manager=npm@ && break
  elif [ -f "$root/yarn.lock" ] || [ -f "$root/.yarnrc.yml" ]; then manager=yarn@ && break
  elif is_top "$root"; then manager=npm@ && break
  fi
  root=$(dirname "$root")
done

name=${manager%@*} version=${manager#*@}
if [ -z "$version" ] && [ "$name" = pnpm ]; then
  if grep -qsE "^lockfileVersion: '?[56]" "$root/pnpm-lock.yaml"; then version=8; else version=10; fi
elif [ -z "$version" ] && [ "$name" = yarn ]; then
  if grep -qs '^__metadata:' "$root/yarn.lock" || [ -f "$root/.yarnrc.yml" ]; then version=4; else version=1; fi
fi

# Newer versions of Node come without Corepack, so npm gets the manager, in a folder where the project's settings do not apply.
# The manager's own script may run: pnpm 12 needs it to put its program in place.
tools=$(mktemp -d)
trap 'rm -rf "$tools"' EXIT
get() {
  (cd "$tools" && npm install --ignore-scripts=false --no-audit --no-fund --loglevel=error --prefix . "$1")
  PATH=$tools/node_modules/.bin:$PATH
}

# After an upgrade of labs, the lock file has the old archive's checksum. It has the new one until this script ends.
renew_checksum() {
  lock=$root/$1
  if [ ! -f "$lock" ] || [ ! -f .labs/labs.tgz ]; then return; fi
  sum=$(node -p "require('crypto').createHash('$2').update(fs.readFileSync('.labs/labs.tgz')).digest('$3')")
  cp "$lock" "$tools/lock"
  trap 'cp "$tools/lock" "$lock"; rm -rf "$tools"' EXIT
  sed -E "${4/SUM/$sum}" "$tools/lock" > "$lock"
}

# As with npm, an outdated lock file is no error. Code that the project adds to its manager is left out where that is possible.
case $name@$version in
npm@*)
  # npm accepts a new archive of labs if it is named.
  archive=$(! grep -qF 'file:.labs/labs.tgz' package.json || echo ./.labs/labs.tgz)
  npm install --no-save --ignore-scripts --no-audit --no-fund ${archive:+"$archive"}
  ;;
pnpm@*)
  get "pnpm@$version"
  # This is the declared version, so pnpm need not look up its own packages for all systems.
  export pnpm_config_pm_on_fail=ignore
  renew_checksum pnpm-lock.yaml sha512 base64 's|(integrity: sha512-)[^,]+(, tarball: file:.*\.labs/labs\.tgz)|\1SUM\2|'
  # Below a workspace that does not list this package, pnpm would install only the others.
  members=$(pnpm list --recursive --depth -1 --parseable --config.ignore-pnpmfile=true)
  apart=$(grep -qxF "$(pwd -P)" <<< "$members" || echo --ignore-workspace)
  pnpm install --no-frozen-lockfile --ignore-scripts --ignore-pnpmfile ${apart:+"$apart"}
  ;;
yarn@1 | yarn@1.*)
  get "yarn@$version"
  renew_checksum yarn.lock sha1 hex 's|(\.labs/labs\.tgz#)[0-9a-f]+|\1SUM|'
  YARN_IGNORE_PATH=1 yarn install --pure-lockfile --ignore-scripts --ignore-engines --non-interactive
  ;;
yarn@*)
  # Yarn 2 cannot skip builds, and Yarn 3 reads its projects. Our builds need node_modules, which Plug'n'Play does not write.
  get "@yarnpkg/cli-dist@${version/#2*/3}"
  export YARN_IGNORE_PATH=1 YARN_NODE_LINKER=node-modules YARN_ENABLE_IMMUTABLE_INSTALLS=false YARN_ENABLE_SCRIPTS=false
  # Yarn refuses a package that the project above it does not list, unless the package has a lock file of its own.
  yarn workspaces list > /dev/null || touch yarn.lock
  yarn install --mode=skip-build
  ;;
esac
