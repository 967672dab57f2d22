import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stateOf } from '../../cached-build.ts';
import { needsVet } from '../go-target.ts';
import { usualVetFlags } from '../go-test/go-vet.ts';
import { goFiles } from '../source-files.ts';
import { importPathOf, linkedPackages } from './build-plan.ts';
import { type GoTools, ToolComplaint } from './go-tools.ts';

/**
 * `go vet` also analyzes Go's library, to learn which functions print like `Printf`. The analyzer knows all of those by name,
 * except for the ones that these packages lead to.
 */
const WITH_UNKNOWN_PRINTERS = ['net/textproto', 'net/smtp'];

/** Runs the usual analyzers on the student's unchanged files. Returns true if they find nothing. Otherwise `go vet` has to tell. */
export async function vetDirectly(tools: GoTools): Promise<boolean> {
  const { target, toolchain } = tools.setting;
  // Our own packages exist only in the overlay.
  const packages = linkedPackages(tools.plan)
    .slice(0, -1)
    .filter(({ folder }) => existsSync(folder));
  const lacksFacts = packages.some(({ imports }) => imports.some((id) => WITH_UNKNOWN_PRINTERS.includes(id)));
  if (!needsVet(target) || lacksFacts) return false;
  const flags = usualVetFlags(toolchain);
  const facts = new Map<string, string>();
  try {
    for (const planned of packages) {
      const { id, folder, files, imports, module } = planned;
      const names = imports.map(importPathOf);
      const isTested = folder === join(target.root, target.main);
      const neighbours = isTested ? goFiles(folder).map((name) => join(folder, name)) : [];
      // `Config` in golang.org/x/tools/go/analysis/unitchecker.
      const unit = {
        ID: id,
        Compiler: 'gc',
        ImportPath: importPathOf(id),
        Module: module,
        GoVersion: `go${module?.GoVersion ?? toolchain.version}`,
        GoFiles: files,
        IgnoredFiles: neighbours.filter((path) => !files.includes(path)),
        ImportMap: Object.fromEntries([...names, 'unsafe'].map((name) => [name, name])),
        PackageFile: await tools.archivesOf(imports),
        PackageVetx: Object.fromEntries([...facts].filter(([name]) => names.includes(name))),
        VetxOnly: !isTested,
      };
      const inputs = () => [unit, [...files, ...unit.IgnoredFiles].map((path) => stateOf(path))];
      const output = await tools.output(planned, { kind: 'go-facts', inputs }, (path) => {
        writeFileSync(`${path}.cfg`, JSON.stringify({ ...unit, VetxOutput: path }));
        return tools.run('vet', [...flags, `${path}.cfg`]);
      });
      facts.set(unit.ImportPath, output);
    }
    return true;
  } catch (error) {
    if (error instanceof ToolComplaint) return false;
    throw error;
  }
}
