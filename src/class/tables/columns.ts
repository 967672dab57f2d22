/** Meaning → the headers that platforms and people give to such a column, besides the meaning itself. */
const HEADERS = {
  id: 'Identifier, Identifiant, Identificador, Roster identifier',
  canvas_id: 'Canvas User ID',
  moodle_participant: 'Participant',
  student_number:
    'Student ID, Student No, SID, SIS User ID, ID number, ID-Nummer, Matrikelnummer, Matrikelnr, Matricule, Numéro d’identification, Número de ID, 学号',
  login:
    'Username, SIS Login ID, Login ID, NetID, Anmeldename, Benutzername, Nom d’utilisateur, Nombre de usuario, 用户名',
  email:
    'Email address, Mail, E-Mail-Adresse, Adresse de courriel, Courriel, Dirección de correo, Correo electrónico, Correo, 电子邮件地址, 电子邮件, 邮箱',
  github_username: 'GitHub, GitHub login, GitHub handle, GitHub user',
  name: 'Full name, Student, Student name, Vollständiger Name, Nom complet, Nombre completo, 姓名, 全名',
  first_name: 'Given name, Vorname, Prénom, Nombre',
  last_name: 'Surname, Family name, Nachname, Nom, Nom de famille, Apellido(s)',
  group: 'Group name, Team, Gruppe, Groupe, Grupo, 小组',
  section: 'Sections',
  excused: '',
  path: '',
  student_repository_name: '',
  assignment: '',
  status: 'Statut, Estado, 状态',
  lateness: 'Lateness (H:M:S)',
  submitted_at:
    'Submission time, Submission timestamp, Submission date, Date submitted, Last modified (submission), Zuletzt geändert (Abgabe), Abgabezeit, Dernière modification (travail remis), Última modificación (entrega), 提交时间',
  deadline: 'Due, Due date, New deadline, Frist, Date limite, Fecha límite, 截止时间',
  days: 'Extra days, Extension days, Tage, Jours, Días, 天数',
  late_days_used: '',
  test: 'Test name, Test or part, Test/part',
  part: '',
  points: 'Punkte, Puntos, 分数',
  reason: 'Grund, Begründung, Motif, Motivo, 原因',
  grade: 'Bewertung, Note, Calificación, 成绩',
  maximum_grade: 'Bestwertung, Note maximale, Calificación máxima, 最高成绩',
  grade_can_be_changed:
    'Bewertung kann geändert werden, La note peut être modifiée, La calificación puede ser cambiada',
  feedback_comments: 'Feedback als Kommentar, Feedback par commentaires, Comentarios de retroalimentación',
} as const;

/** The meaning of a column. */
export type Meaning = keyof typeof HEADERS;

const MEANINGS: ReadonlyMap<string, Meaning> = new Map(
  Object.entries(HEADERS).flatMap(([meaning, headers]) =>
    [meaning, ...headers.split(', ').filter(Boolean)].map((header) => [lettersOf(header), meaning as Meaning] as const),
  ),
);

/** The meaning of a header, in any letter case and punctuation; undefined for an unknown one. */
export function meaningOf(header: string): Meaning | undefined {
  // Gradescope puts the assignment in front.
  return MEANINGS.get(lettersOf(header).replace(/^.*(?=(submissiontime|latenesshms)$)/, ''));
}

/** The letters and digits of a text, in lower case and without accents. */
export function lettersOf(text: string): string {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, '');
}

export type TableKind =
  | 'table'
  | 'export of Canvas'
  | 'worksheet of Moodle'
  | 'export of Gradescope'
  | 'export of Blackboard'
  | 'table of GitHub Classroom'
  | 'table of Classroom 50'
  | 'export of labs';

/** The header of an assignment in Canvas: its name, and its number in parentheses. */
export const CANVAS_ASSIGNMENT = /^(.*?) ?[(（](\d+)[)）]$/s;

/** `Participant 98766`, in the language of the course. */
export const MOODLE_PARTICIPANT = /^[\p{L}/* ]+(\d+)$/u;

/** The roster of Autolab has no header. These are its columns. */
export const AUTOLAB_HEADER =
  'semester,email,last_name,first_name,school,major,year,grading_policy,course_number,lecture,section'.split(',');

/** True for a row of Autolab's roster. */
export function isOfAutolab(cells: readonly string[]): boolean {
  const { length } = AUTOLAB_HEADER;
  return cells.length >= length && cells.slice(length).join('').trim() === '' && /^\s*\S+@\S+\s*$/.test(cells[1] ?? '');
}

/** The columns that tell its roster, the scores of `gh teacher download`, and those of its web page. */
const CLASSROOM_50_HEADERS = [
  ['username', 'first_name', 'github_id'],
  ['username', 'submission_tag'],
  ['usernames', 'submissions'],
] as const;

const CLASSROOM_50_MEANINGS: ReadonlyMap<string, Meaning> = new Map([
  ['username', 'github_username'],
  ['usernames', 'github_username'],
  ['datetime', 'submitted_at'],
]);

/** Recognizes the export of a platform, which decides what its column "ID" means. */
export function recognize(
  header: readonly string[],
  firstRow: readonly string[],
): { kind: TableKind; meanings: (Meaning | undefined)[] } {
  const meanings = header.map(meaningOf);
  const has = (pattern: RegExp) => header.some((name) => pattern.test(name));
  const withId = (id: Meaning) => meanings.map((meaning) => (meaning === 'id' ? id : meaning));
  const id = firstRow[meanings.indexOf('id')] ?? '';
  if (/^Participant \d+$/.test(id) || (meanings.includes('maximum_grade') && MOODLE_PARTICIPANT.test(id))) {
    return { kind: 'worksheet of Moodle', meanings: withId('moodle_participant') };
  }
  if (has(/^(SIS.Login.ID|canvas_user_id)$/i) || (has(/^(Student|LastName)$/i) && has(CANVAS_ASSIGNMENT))) {
    return { kind: 'export of Canvas', meanings: meanings.includes('canvas_id') ? meanings : withId('canvas_id') };
  }
  if (has(/^SID$/i) && has(/Max.Points$/i)) return { kind: 'export of Gradescope', meanings };
  if (has(/^Username$/i) && has(/^Last.Access$|\|\d+$/i)) return { kind: 'export of Blackboard', meanings };
  if (has(/^(roster.)?identifier$/i) && has(/^github.username$/i) && has(/^(github.id|student.repository.name)$/i)) {
    // The name is that of the GitHub profile, which may be anything.
    return {
      kind: 'table of GitHub Classroom',
      meanings: meanings.map((each) => (each === 'name' ? undefined : each)),
    };
  }
  const isOfClassroom50 = CLASSROOM_50_HEADERS.some((names) => names.every((name) => header.includes(name)));
  if (isOfClassroom50 && !meanings.includes('github_username')) {
    return {
      kind: 'table of Classroom 50',
      meanings: header.map((name) => CLASSROOM_50_MEANINGS.get(name) ?? meaningOf(name)),
    };
  }
  if (has(/^student.id$/i) && has(/^late.days.used$/i) && has(/^raw.score$/i)) {
    return { kind: 'export of labs', meanings: meanings.map((each) => (each === 'student_number' ? 'id' : each)) };
  }
  return { kind: 'table', meanings };
}
