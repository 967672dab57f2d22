// Each correct design is played once. That run gives its mark and its digest, and shows that no rule accuses it.

import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sumPoints } from '../../../../../src/runner/verdict/points.ts';
import { hasGo } from '../../../../go/has-go.ts';
import { testOnlyPorts } from '../../../../go/only-ports.ts';
import { digestsFileOf } from '../../../../references.ts';
import type { Shard } from '../../../../shard.ts';
import { gradeReference, runsOf } from '../../../class/one-student.ts';
import { DESIGNS, type Design } from './designs.ts';
import { type Played, playDesign } from './play-design.ts';

async function expectNoComplaint(design: Design): Promise<void> {
  const { played, report } = await playDesign(design);
  const { tooSlow = [], forbids = () => false } = design;
  expect(played).not.toEqual([]);

  const failed = played.filter(({ ended, run }) => ended.status !== 'passed' || run.status !== 'passed');
  expect(failed.map(({ token, ended }) => [token, ended.failure?.message ?? ended.status])).toEqual(
    tooSlow.map((id) => [`${id}@1`, expect.stringContaining('take too long')]),
  );

  const slowRuns = report.parts.flatMap(({ tests }) => tests).filter(({ id }) => tooSlow.includes(id));
  expect(sumPoints([report.summary.earned, ...slowRuns.map(({ points }) => points)])).toBe(report.summary.points);

  const warnings = played.flatMap(({ token, run: { findings = [] } }) =>
    findings.filter((each) => each.race !== undefined || forbids(each)).map(({ message }) => `${token}: ${message}`),
  );
  expect.soft(warnings).toEqual([]);
  expect.soft(played.flatMap(({ token, accusations }) => accusations.map((text) => `${token}: ${text}`))).toEqual([]);
  await expectStoredDigests(design, played);
}

/** `labs grade` runs only if the digests differ from the stored ones, so that `--update` stores nothing with which it disagrees. */
async function expectStoredDigests({ digests, reference }: Design, played: Played[]): Promise<void> {
  const path = digests && digestsFileOf(digests);
  if (path === undefined) return;
  const stored = played.filter(({ isDigestStored }) => isDigestStored);
  const text = stored.map(({ plannedRun, run }) => `${plannedRun.test.name} ${run.digest}\n`).join('');
  if (reference !== undefined && !(existsSync(path) && readFileSync(path, 'utf8') === text)) {
    const { report } = await gradeReference(reference);
    expect(runsOf(report)).toMatchObject(
      stored.map(({ plannedRun, run: { status, digest } }) => ({ id: plannedRun.test.id, status, digest })),
    );
  }
  await expect(text).toMatchFileSnapshot(path);
}

export function testDesigns(designs: readonly Design[]): void {
  for (const design of designs)
    test.skipIf(design.isGo && !hasGo())(`nothing is held against ${design.title}`, () => expectNoComplaint(design));
}

export function defineTests(shard: Shard): void {
  testOnlyPorts();
  testDesigns(shard(DESIGNS));
}
