import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** @param changes path → the file's new text, or texts in it, each followed by what replaces it; null removes a file or a folder. */
export function changeFiles(folder, changes) {
  for (const [file, change] of Object.entries(changes)) {
    const path = join(folder, file);
    mkdirSync(dirname(path), { recursive: true });
    if (change === null) rmSync(path, { recursive: true });
    else if (typeof change === 'string') writeFileSync(path, change);
    else {
      let text = readFileSync(path, 'utf8');
      for (let at = 0; at < change.length; at += 2) {
        if (!text.includes(change[at])) throw new Error(`${file} does not contain ${JSON.stringify(change[at])}`);
        text = text.replaceAll(change[at], change[at + 1]);
      }
      writeFileSync(path, text);
    }
  }
}
