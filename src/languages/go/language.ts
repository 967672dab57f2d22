import { join } from 'node:path';
import type { LanguageSupport } from '../language-support.ts';
import { GO_SEARCH } from './build/code-search.ts';
import { MIT_HANDOUT } from './build/go-submission.ts';
import { LAB_MODULE, LabModule } from './build/own-lab/lab-module.ts';
import { hasLabPackage } from './build/own-lab/lab-package.ts';
import { findToolchain } from './build/toolchain.ts';
import { GO_PROGRAMS } from './glomers/programs.ts';
import { HANDOUT } from './handout/handout-submission.ts';

export const GO: LanguageSupport = {
  name: 'Go',
  kinds: [HANDOUT, LAB_MODULE, MIT_HANDOUT],
  programs: GO_PROGRAMS,
  search: GO_SEARCH,
  release: () => findToolchain().version,
  placesOf: (lab) => [`${lab}/`],
  codeOf: (folder, lab) => (hasLabPackage(folder, lab) ? join(folder, lab.name) : undefined),
  workspaceAt: (folder) => new LabModule(folder),
};
