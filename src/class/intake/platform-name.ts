/** The facts in the name of a file or folder that a course platform hands over. */
export interface PlatformName {
  platform: 'Canvas' | 'Moodle' | 'Blackboard' | 'Autolab';
  /** The student's id if there is no roster. */
  id: string;
  /** The keys by which the platform names the student. */
  student: Record<string, string>;
  /** Tells the uploads of one student apart. */
  upload: string;
  /** The name that the student gave the file; empty for a folder with all files. */
  file: string;
  /** A number that is higher for a later upload. */
  order?: number;
  isLate?: boolean;
  /** The time of the upload, without a zone. */
  time?: string;
}

/** `Ann Lee_98766_assignsubmission_file_`, and with the file's name behind it where Moodle makes no folders. */
const MOODLE = /^(.+?)_(\d+)_assignsubmission_(?:file|onlinetext)(?:_(.*))?$/ds;
/** `leeann_LATE_10233_998877_lab2.zip`: user and upload. A text or a link has no upload. */
const CANVAS = /^(.+?)(_LATE|_late)?_(\d+)_(?:(\d{4,})_(.+)|((?:text|link)\.html))$/ds;
/**
 * With anonymous grading, a random id stands for name and user: `LATE_anon_aB3xZ_998877_lab2.zip`. A user's number in its
 * place counts only behind `LATE_`, because people begin their own files with two numbers, too. A student may be called Anon.
 */
const CANVAS_ANONYMOUS =
  /^(?!\d|anon_(?:LATE|late|\d+)_)()(LATE_)?(anon_[A-Za-z\d]+|\d+)_(?:(\d{4,})_(.+)|((?:text|link)\.html))$/ds;
/** Numbers in students' own file names, at the place where Canvas has that of the upload: years, dates, the course. */
export const OWN_NUMBER = /^(20\d\d([01]\d[0-3]\d)?|6?5840|6824)$/;
/** `Lab 2_alee_attempt_2026-10-01-20-00-00_lab2.zip`, and a receipt that ends in `.txt`. */
const BLACKBOARD = /^.+?_([^_]+)_attempt_(\d{4}-\d\d-\d\d)-(\d\d-\d\d-\d\d)(?:_(.+)|\.txt)$/ds;
/** `ann@example.edu_2_handin.tgz`: address and version. Hand-ins that an old Autolab has stored have the address twice. */
const AUTOLAB = /^(?<email>[^@\s]+@[^@\s_]+)(?:_\1)?_(?<version>\d+)_(?!assignsubmission_)(?<file>.+)$/ds;
/** `2_ann@example.edu_lab3_handin.tgz`: Autolab puts the address in front of the last two words. */
const AUTOLAB_TURNED = /^(?<version>\d{1,3})_(?<email>[^@\s]+@[^@\s_]+)_(?<file>[^_]*[^\d_][^_]*_[^_]+)$/ds;

/**
 * Reads the name of a file or folder as platforms write it; undefined for any other name. A student chooses the end of
 * the name, and may make it look like a platform's. So the reading counts whose number stands first.
 */
export function platformName(name: string): PlatformName | undefined {
  const readings = [moodle(name), canvas(name), blackboard(name), autolab(name)].filter(
    (reading) => reading !== undefined,
  );
  return readings.sort(([a], [b]) => a - b)[0]?.[1];
}

/** The position at which the student's key ends, and the facts. */
type Reading = [number, PlatformName] | undefined;

function moodle(text: string): Reading {
  const match = MOODLE.exec(text);
  if (match === null) return undefined;
  const [, name = '', id = '', file = ''] = match;
  // With blind marking, everybody is called Participant.
  const student = { ...(name !== 'Participant' && { name: name.normalize('NFC') }), moodle_participant: id };
  return [endOf(match, 2), { platform: 'Moodle', id, student, upload: text, file }];
}

function canvas(text: string): Reading {
  const match = CANVAS_ANONYMOUS.exec(text) ?? CANVAS.exec(text);
  if (match === null) return undefined;
  const [, word = '', late, user = '', upload, file, page = ''] = match;
  const id = word.normalize('NFC') || user;
  const facts = {
    student: { ...(word && { canvas_name: id }), ...(!user.startsWith('anon_') && { canvas_id: user }) },
    isLate: late !== undefined,
    ...(upload && { order: Number(upload) }),
  };
  return [endOf(match, 3), { platform: 'Canvas', id, upload: upload ?? page, file: file ?? page, ...facts }];
}

function blackboard(text: string): Reading {
  const match = BLACKBOARD.exec(text);
  if (match === null) return undefined;
  const [, id = '', day = '', clock = '', file = 'receipt.txt'] = match;
  const when = { time: `${day} ${clock.replaceAll('-', ':')}`, order: Number((day + clock).replaceAll('-', '')) };
  return [endOf(match, 1), { platform: 'Blackboard', id, student: { login: id }, upload: text, file, ...when }];
}

function autolab(text: string): Reading {
  const match = AUTOLAB.exec(text) ?? AUTOLAB_TURNED.exec(text);
  if (match === null) return undefined;
  const { email = '', version, file = '' } = match.groups ?? {};
  const facts = { id: email, student: { email }, upload: text, file, order: Number(version) };
  return [match.indices?.groups?.email?.[1] ?? 0, { platform: 'Autolab', ...facts }];
}

/**
 * Corrects the reading of an Autolab name by the roster. If the hand-in is called `raft_lab_handin.tgz`, the name
 * `2_raft_ann@example.edu_lab_handin.tgz` does not show where the address begins.
 */
export function withKnownAddress(read: PlatformName, isStudent: (name: string) => boolean): PlatformName {
  if (read.platform !== 'Autolab' || isStudent(read.id)) return read;
  const [, version, middle = '', end = ''] = /^(\d{1,3})_([^@]+@[^@_]+)_([^_]+_[^_]+)$/s.exec(read.upload) ?? [];
  const words = middle.split('_');
  const start = words.findIndex((_, i) => isStudent(words.slice(i).join('_')));
  if (start < 0) return read;
  const email = words.slice(start).join('_');
  const file = [...words.slice(0, start), end].join('_');
  return { ...read, id: email, student: { email }, file, order: Number(version) };
}

function endOf({ indices }: RegExpExecArray, group: number): number {
  return indices?.[group]?.[1] ?? 0;
}

/** The file in which Gradescope's export says who handed in which folder. */
export const GRADESCOPE_LIST = 'submission_metadata.yml';

/** A text that is the same for all uploads of one student. */
export function uploaderOf({ id, student }: PlatformName): string {
  return JSON.stringify([id, student]);
}

/** The number of students that these names of files stand for, if a platform wrote most of them; otherwise 0. */
export function studentsAmong(names: readonly string[]): number {
  if (names.includes(GRADESCOPE_LIST)) return names.length - 1;
  const students = names.flatMap((name) => platformName(name) ?? []).map(uploaderOf);
  return 2 * students.length >= names.length ? new Set(students).size : 0;
}
