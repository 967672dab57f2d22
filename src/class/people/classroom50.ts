import { known } from '../../base/assert.ts';
import { groupBy, groupsOf } from '../../base/group-by.ts';
import type { Row, Table } from '../tables/table.ts';
import type { Person } from './keys.ts';

type Listed = Person & { row: Row; rows?: readonly Row[] };

/** The platform gives a group no name, so its name lists the members' accounts. */
const BETWEEN_ACCOUNTS = ', ';
/** The members of a group have the same cells in these columns. */
const ATTEMPT_COLUMNS = ['submission_tag', 'submitted_by', 'review_url'];
/** A link to a commit, or to the changes up to it. */
const COMMIT_IN_LINK = /\/(?:commit\/|compare\/[^/]+\.\.)([\da-f]{7,64})(?![\w-])/i;
/** The platform's own tags end with the commit. A student may also push a tag of any other name. */
const COMMIT_IN_TAG = /submit(?:\/|%2F)\d{4}-[\d-]+T[\d-]+Z-([\da-f]{7,64})$/i;
const REPOSITORY_IN_LINK = /^https?:\/\/[^/]+\/[^/]+\/([\w.-]+)\/(?:commit|compare|releases|pull)\//;
const LINK_COLUMNS = ['commit', 'review', 'review_url', 'release'];
/** A group's repository is called `CLASSROOM-ASSIGNMENT-group-N`, and its archive in a download `group-N.zip`. */
export const NUMBERED_GROUP = /(?<=^|-)group-\d+$/i;
/** `CLASSROOM-ASSIGNMENT-submissions`. A browser numbers a second download. */
export const DOWNLOAD_OF_CLASSROOM_50 = /^(.+-.+-)submissions( ?\(\d+\)|-\d+)?$/;

/**
 * Each student of a table of Classroom 50, once. Its roster also lists the staff. The scores of `gh teacher download` have a row
 * for each attempt and member, and those of the web page one for a whole group.
 */
export function studentsOfClassroom50(table: Table, rows: readonly Listed[]): Listed[] {
  const cell = ({ row }: Listed, name: string): string => cellIn(table, row, name);
  const repositoryOf = ({ rows: own = [] }: Listed): string | undefined =>
    own.map((row) => repositoryIn(table, row)).find(Boolean);
  const timeOf = (each: Listed): number => Date.parse(cell(each, 'datetime')) || 0;
  const attempts = rows.filter((each) => /^(student)?$/i.test(cell(each, 'role'))).flatMap(membersIn);
  const students = groupsOf(attempts, ({ id }) => id).map((own) => {
    const newestFirst = own.toSorted((a, b) => timeOf(b) - timeOf(a));
    const all = newestFirst.map(({ row }) => row);
    // A student who has changed groups also has rows of the earlier repository.
    const latest = all.map((row) => repositoryIn(table, row)).find(Boolean);
    return {
      ...known(newestFirst[0], 'newest row'),
      rows: all.filter((row) => (repositoryIn(table, row) ?? latest) === latest),
    };
  });
  const workOf = (each: Listed): Row | string =>
    repositoryOf(each) ??
    (cell(each, 'submitted_by') === '' ? each.row : ATTEMPT_COLUMNS.map((name) => cell(each, name)).join());
  const teams = groupBy(students, workOf);
  return students.map((each) => {
    const accounts = teams.get(workOf(each))?.flatMap(({ student }) => student.github_username ?? []) ?? [];
    const isGroup = accounts.length > 1;
    const repository = repositoryOf(each) ?? '';
    const student = {
      ...(isGroup && { group: accounts.sort().join(BETWEEN_ACCOUNTS) }),
      // Any other repository is named after its student.
      ...(repository && (isGroup || NUMBERED_GROUP.test(repository)) && { student_repository_name: repository }),
      ...each.student,
    };
    return { ...each, student };
  });
}

/** The hash of the commit that a row dates, which may be abbreviated; undefined if the row names none. */
export function commitIn(table: Table, row: Row): string | undefined {
  const hash =
    firstMatch(table, row, LINK_COLUMNS, COMMIT_IN_LINK) ??
    firstMatch(table, row, ['commit'], /^([\da-f]{7,64})$/i) ??
    firstMatch(table, row, ['submission_tag', 'release'], COMMIT_IN_TAG);
  return hash?.toLowerCase();
}

/** The name of the repository to which a row links. */
export function repositoryIn(table: Table, row: Row): string | undefined {
  return firstMatch(table, row, LINK_COLUMNS, REPOSITORY_IN_LINK);
}

function firstMatch(table: Table, row: Row, columns: readonly string[], pattern: RegExp): string | undefined {
  return columns.map((name) => pattern.exec(cellIn(table, row, name).trim())?.[1]).find(Boolean);
}

function cellIn(table: Table, row: Row, name: string): string {
  return row.cells[table.header.cells.indexOf(name)] ?? '';
}

/** The name in a group's row is that of its first member. */
function membersIn(listed: Listed): Listed[] {
  const accounts = listed.student.github_username?.split(/\s*,\s*/).filter(Boolean) ?? [];
  if (accounts.length < 2) return [listed];
  return accounts.map((id, place) => ({
    id,
    row: listed.row,
    student: { ...(place === 0 && listed.student), github_username: id },
  }));
}

/** A student's group on Classroom 50, whose repository may be named after one of the members. */
export function classroom50GroupOf({ student: { group, github_username: account = '' } }: Person): string | undefined {
  return group?.split(BETWEEN_ACCOUNTS).includes(account) ? group : undefined;
}
