import { groupBy, groupsOf } from '../../base/group-by.ts';
import type { Row, Table } from '../tables/table.ts';
import type { Person } from './keys.ts';

type Listed = Person & { row: Row };

/** The platform gives a group no name, so its name lists the members' accounts. */
const BETWEEN_ACCOUNTS = ', ';
/** The members of a group have the same cells in these columns. */
const ATTEMPT_COLUMNS = ['submission_tag', 'submitted_by', 'review_url'];

/**
 * Each student of a table of Classroom 50, once. Its roster also lists the staff. The scores of `gh teacher download` have a row
 * for each attempt and member, and those of the web page one for a whole group.
 */
export function studentsOfClassroom50(table: Table, rows: readonly Listed[]): Listed[] {
  const cell = ({ row }: Listed, name: string): string => row.cells[table.header.cells.indexOf(name)] ?? '';
  const timeOf = (each: Listed): number => Date.parse(cell(each, 'datetime'));
  const attempts = rows.filter((each) => /^(student)?$/i.test(cell(each, 'role'))).flatMap(membersIn);
  const students = groupsOf(attempts, ({ id }) => id).map((own) =>
    own.reduce((newest, each) => (timeOf(each) > timeOf(newest) ? each : newest)),
  );
  const workOf = (each: Listed): Row | string =>
    cell(each, 'submitted_by') === '' ? each.row : ATTEMPT_COLUMNS.map((name) => cell(each, name)).join();
  const teams = groupBy(students, workOf);
  return students.map((each) => {
    const accounts = teams.get(workOf(each))?.flatMap(({ student }) => student.github_username ?? []) ?? [];
    return accounts.length < 2
      ? each
      : { ...each, student: { group: accounts.sort().join(BETWEEN_ACCOUNTS), ...each.student } };
  });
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

/** A student's group on Classroom 50, whose repository is named after one of the members. */
export function classroom50GroupOf({ student: { group, github_username: account = '' } }: Person): string | undefined {
  return group?.split(BETWEEN_ACCOUNTS).includes(account) ? group : undefined;
}
