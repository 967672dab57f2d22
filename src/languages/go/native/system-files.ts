import { hostname } from 'node:os';
import { NOBODY } from '../../../base/sandbox/sandbox.ts';

export const USER = { name: 'student', home: '/var/tmp' } as const;

/** Common types of Debian's list. Go has a few more built in. */
const MIME_TYPES = `application/gzip gz
application/octet-stream bin
application/x-tar tar
application/yaml yaml yml
application/zip zip
audio/mpeg mp3
audio/ogg ogg
font/otf otf
font/ttf ttf
font/woff woff
font/woff2 woff2
image/bmp bmp
image/tiff tiff tif
image/vnd.microsoft.icon ico
text/csv csv
text/markdown md markdown
text/plain txt text
video/mp4 mp4
video/webm webm
`;

/** Name → text of the files in the sandbox's `/etc`. Go's library has defaults for the others that it reads. */
export const SYSTEM_FILES: Readonly<Record<string, string>> = {
  hosts: `127.0.0.1 localhost ${hostname()}\n`,
  passwd: `root:x:0:0:root:/root:/bin/sh\n${USER.name}:x:${NOBODY}:${NOBODY}:${USER.name}:${USER.home}:/bin/sh\n`,
  group: `root:x:0:\n${USER.name}:x:${NOBODY}:\n`,
  'mime.types': MIME_TYPES,
};
