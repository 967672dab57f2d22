import { orElse } from '../../../../base/or-else.ts';
import { encoded, SECTION } from '../wasm-format.ts';
import type { WorkingFolder } from './node-files.ts';

const NAME = 'labs.folder';

/** A custom section for the end of a module. It takes the program's working folder to every host. */
export function folderSection(folder: WorkingFolder): Buffer {
  const text = NAME + Buffer.from(JSON.stringify(folder)).toString('base64');
  const content = Buffer.concat([encoded(NAME.length), Buffer.from(text)]);
  return Buffer.concat([Buffer.of(SECTION.custom), encoded(content.length), content]);
}

/** @param module bytes, one for each character. */
export function workingFolderOf(module: string): WorkingFolder | undefined {
  const text = module.slice(module.lastIndexOf('.') + 1 - 'labs.'.length);
  if (!/^labs\.folder[\w+/]+=*$/.test(text)) return undefined;
  return orElse(() => JSON.parse(Buffer.from(text.slice(NAME.length), 'base64').toString()), undefined);
}
