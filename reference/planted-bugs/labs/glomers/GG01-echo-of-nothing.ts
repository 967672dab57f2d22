import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const GG01: LabBug = {
  id: 'GG01',
  name: 'echo-of-nothing',
  part: 'echo',
  bug: 'The reply has a fixed text.',
  rule: 'a node answers echo with the text of the request (Gossip Glomers)',
  scenario: 'echo/echo',
  expected: ['same echo'],
  patches: [{ file: 'glomers/echo.ts', find: '({ echo }))', replace: '({ echo: echo.slice(0, 11) }))' }],
};
