import type { LabBug } from '../../../src/selfcheck/planted-bug.ts';
import { GLOMERS_BUGS } from './glomers.ts';
import { KA01 } from './kvappend/KA01-appends-retry-carried-out.ts';
import { KA02 } from './kvappend/KA02-appends-retry-reads-again.ts';
import { KA03 } from './kvappend/KA03-appends-put-repeated.ts';
import { KA04 } from './kvappend/KA04-appends-keeps-all-answers.ts';
import { KA05 } from './kvappend/KA05-appends-keeps-replaced-value.ts';
import { KA06 } from './kvappend/KA06-appends-keeps-gets.ts';
import { K01 } from './kvraft/K01-kv-get-local.ts';
import { K02 } from './kvraft/K02-kv-reply-early.ts';
import { K03 } from './kvraft/K03-kv-no-apply-dedup.ts';
import { K04 } from './kvraft/K04-kv-snap-no-dedup.ts';
import { K06 } from './kvraft/K06-kv-term-only.ts';
import { K07 } from './kvraft/K07-kv-no-lostleader.ts';
import { K08 } from './kvraft/K08-kv-new-seq-on-retry.ts';
import { K09 } from './kvraft/K09-kv-snap-not-loaded.ts';
import { K11 } from './kvraft/K11-kv-result-not-cached.ts';
import { K13 } from './kvraft/K13-kv-dedup-latest-only.ts';
import { K14 } from './kvraft/K14-kv-put-not-deduped.ts';
import { K15 } from './kvraft/K15-kv-global-seq.ts';
import { K16 } from './kvraft/K16-kv-client-id-clock.ts';
import { K17 } from './kvraft/K17-kv-wrong-waiter.ts';
import { K18 } from './kvraft/K18-kv-clerk-gives-up.ts';
import { K19 } from './kvraft/K19-kv-lost-reply-is-ok.ts';
import { K20 } from './kvraft/K20-kv-lease-read.ts';
import { K21 } from './kvraft/K21-kv-sticky-clerk.ts';
import { K22 } from './kvraft/K22-kv-replies-on-a-timer.ts';
import { K23 } from './kvraft/K23-kv-plain-object.ts';
import { K24 } from './kvraft/K24-kv-sessions-grow.ts';
import { K25 } from './kvraft/K25-kv-snap-hangs-waiters.ts';
import { K26 } from './kvraft/K26-kv-install-drops-sessions.ts';
import { K27 } from './kvraft/K27-kv-never-trims.ts';
import { K28 } from './kvraft/K28-kv-incremental-snapshot.ts';
import { K29 } from './kvraft/K29-kv-dedup-by-text.ts';
import { K30 } from './kvraft/K30-kv-empty-put.ts';
import { K31 } from './kvraft/K31-kv-lease-from-commit.ts';
import { K32 } from './kvraft/K32-kv-sessions-expire.ts';
import { K33 } from './kvraft/K33-kv-few-clients.ts';
import { K34 } from './kvraft/K34-kv-recorded-on-arrival.ts';
import { K35 } from './kvraft/K35-kv-leader-trims.ts';
import { K36 } from './kvraft/K36-kv-install-ignored.ts';
import { K37 } from './kvraft/K37-kv-client-ids-collide.ts';
import { K38 } from './kvraft/K38-kv-read-rides-on-earlier-entry.ts';
import { Q01 } from './kvraft1/Q01-versions-get-local.ts';
import { Q02 } from './kvraft1/Q02-versions-retry-is-first.ts';
import { Q03 } from './kvraft1/Q03-versions-from-now.ts';
import { Q04 } from './kvraft1/Q04-versions-not-in-snapshot.ts';
import { Q05 } from './kvraft1/Q05-versions-clerk-gives-up.ts';
import { P01 } from './kvsrv/P01-versions-retry-refused.ts';
import { P02 } from './kvsrv/P02-versions-maybe-always.ts';
import { P03 } from './kvsrv/P03-versions-not-atomic.ts';
import { P04 } from './kvsrv/P04-versions-read-before.ts';
import { P05 } from './kvsrv/P05-versions-made-again.ts';
import { P06 } from './kvsrv/P06-versions-remembers-clients.ts';
import { L01 } from './lock/L01-lock-maybe-is-yes.ts';
import { L02 } from './lock/L02-lock-not-recognized.ts';
import { L03 } from './lock/L03-lock-same-mark.ts';
import { L04 } from './lock/L04-lock-one-key.ts';
import { L05 } from './lock/L05-lock-taken-blindly.ts';
import { M01 } from './mapreduce/M01-no-atomic-rename.ts';
import { M02 } from './mapreduce/M02-reduce-before-maps.ts';
import { M03 } from './mapreduce/M03-no-timeout.ts';
import { M05 } from './mapreduce/M05-early-exit.ts';
import { M07 } from './mapreduce/M07-hash-partition.ts';
import { M08 } from './mapreduce/M08-serial.ts';
import { M09 } from './mapreduce/M09-rerun-map.ts';
import { M10 } from './mapreduce/M10-intermediate-in-place.ts';
import { M11 } from './mapreduce/M11-done-when-given-out.ts';
import { M12 } from './mapreduce/M12-timeout-from-start.ts';
import { M13 } from './mapreduce/M13-completion-without-phase.ts';
import { M14 } from './mapreduce/M14-every-attempt-is-read.ts';
import { M15 } from './mapreduce/M15-counted-twice.ts';
import { M16 } from './mapreduce/M16-reduce-cleans-up.ts';
import { R01 } from './raft/R01-vote-twice.ts';
import { R02 } from './raft/R02-vote-no-persist.ts';
import { R03 } from './raft/R03-term-no-persist.ts';
import { R04 } from './raft/R04-self-vote-not-recorded.ts';
import { R05 } from './raft/R05-voted-for-not-reset.ts';
import { R06 } from './raft/R06-vote-no-up-to-date.ts';
import { R07 } from './raft/R07-vote-length-only.ts';
import { R08 } from './raft/R08-vote-strictly-longer.ts';
import { R09 } from './raft/R09-no-step-down.ts';
import { R11 } from './raft/R11-timer-reset-by-any-request.ts';
import { R12 } from './raft/R12-timer-reset-by-stale-leader.ts';
import { R13 } from './raft/R13-no-random-timeout.ts';
import { R16 } from './raft/R16-heartbeat-skips-check.ts';
import { R17 } from './raft/R17-heartbeat-commits-only.ts';
import { R18 } from './raft/R18-commit-up-to-last-index.ts';
import { R19 } from './raft/R19-truncate-always.ts';
import { R20 } from './raft/R20-no-truncate.ts';
import { R21 } from './raft/R21-commit-old-term.ts';
import { R22 } from './raft/R22-match-from-last-index.ts';
import { R23 } from './raft/R23-match-not-reset.ts';
import { R26 } from './raft/R26-no-fast-backup.ts';
import { R27 } from './raft/R27-fast-backup-off-by-one.ts';
import { R28 } from './raft/R28-start-no-persist.ts';
import { R29 } from './raft/R29-append-no-persist.ts';
import { R30 } from './raft/R30-apply-under-lock.ts';
import { R31 } from './raft/R31-apply-twice.ts';
import { R32 } from './raft/R32-snapshot-rollback.ts';
import { R33 } from './raft/R33-snapshot-out-of-turn.ts';
import { R35 } from './raft/R35-snapshot-not-persisted.ts';
import { R36 } from './raft/R36-snapshot-term-forgotten.ts';
import { R37 } from './raft/R37-serial-calls.ts';
import { R38 } from './raft/R38-reply-term-ignored.ts';
import { R39 } from './raft/R39-vote-reply-term-ignored.ts';
import { R40 } from './raft/R40-votes-counted-twice.ts';
import { R41 } from './raft/R41-old-votes-counted.ts';
import { R42 } from './raft/R42-replies-counted.ts';
import { R43 } from './raft/R43-vote-in-old-term.ts';
import { R44 } from './raft/R44-late-replies-counted.ts';
import { R45 } from './raft/R45-snapshot-refused-by-longer-log.ts';
import { R46 } from './raft/R46-old-votes-kept.ts';
import { R47 } from './raft/R47-timeout-drawn-once.ts';
import { R48 } from './raft/R48-vote-compares-commit-index.ts';
import { R49 } from './raft/R49-match-from-follower.ts';
import { R50 } from './raft/R50-success-behind-snapshot.ts';
import { R51 } from './raft/R51-older-snapshot-sent.ts';
import { R52 } from './raft/R52-snapshot-drops-tail.ts';
import { R53 } from './raft/R53-entries-sent-once.ts';
import { R54 } from './raft/R54-snapshot-with-old-state.ts';
import { R55 } from './raft/R55-vote-for-zero-forgotten.ts';
import { R56 } from './raft/R56-vote-reset-in-term.ts';
import { R57 } from './raft/R57-restart-applies-log.ts';
import { R58 } from './raft/R58-last-term-only.ts';
import { R59 } from './raft/R59-previous-term-ignored.ts';
import { R60 } from './raft/R60-conflict-scan-limit.ts';
import { R61 } from './raft/R61-no-heartbeat-while-busy.ts';
import { R62 } from './raft/R62-append-before-snapshot-refused.ts';
import { R63 } from './raft/R63-snapshot-wakes-nobody.ts';
import { R64 } from './raft/R64-own-term-somewhere.ts';
import { R65 } from './raft/R65-half-of-the-votes.ts';
import { R66 } from './raft/R66-half-of-the-copies.ts';
import { A01 } from './rsm/A01-rsm-equal-requests.ts';
import { A02 } from './rsm/A02-rsm-waits-for-entry.ts';
import { A03 } from './rsm/A03-rsm-index-is-enough.ts';
import { A04 } from './rsm/A04-rsm-waiters-only.ts';
import { A05 } from './rsm/A05-rsm-snapshot-not-restored.ts';
import { A06 } from './rsm/A06-rsm-install-ignored.ts';
import { A07 } from './rsm/A07-rsm-started-is-done.ts';
import { C01 } from './shardctrler/C01-ctrl-map-order.ts';
import { C02 } from './shardctrler/C02-ctrl-not-minimal.ts';
import { C04 } from './shardctrler/C04-ctrl-leave-all.ts';
import { C05 } from './shardctrler/C05-ctrl-move-not-deduped.ts';
import { C06 } from './shardctrler/C06-ctrl-snap-no-sessions.ts';
import { C07 } from './shardctrler/C07-ctrl-snap-latest-only.ts';
import { C08 } from './shardctrler/C08-ctrl-shared-shards.ts';
import { C09 } from './shardctrler/C09-ctrl-query-beyond.ts';
import { C10 } from './shardctrler/C10-ctrl-query-local.ts';
import { C11 } from './shardctrler/C11-ctrl-history-anywhere.ts';
import { C12 } from './shardctrler/C12-ctrl-no-lostleader.ts';
import { C13 } from './shardctrler/C13-ctrl-wrong-waiter.ts';
import { C14 } from './shardctrler/C14-ctrl-move-rebalances.ts';
import { C15 } from './shardctrler/C15-ctrl-more-groups-than-shards.ts';
import { C16 } from './shardctrler/C16-ctrl-join-first-only.ts';
import { C17 } from './shardctrler/C17-ctrl-no-apply-dedup.ts';
import { C18 } from './shardctrler/C18-ctrl-remainder-by-gid.ts';
import { C19 } from './shardctrler/C19-ctrl-leave-first-only.ts';
import { S01 } from './shardkv/S01-shard-skip-config.ts';
import { S02 } from './shardkv/S02-shard-config-not-logged.ts';
import { S03 } from './shardkv/S03-shard-no-dedup-move.ts';
import { S05 } from './shardkv/S05-shard-serve-early.ts';
import { S06 } from './shardkv/S06-shard-serve-late.ts';
import { S08 } from './shardkv/S08-shard-delete-early.ts';
import { S09 } from './shardkv/S09-shard-never-delete.ts';
import { S10 } from './shardkv/S10-shard-mutual-wait.ts';
import { S11 } from './shardkv/S11-shard-block-all.ts';
import { S12 } from './shardkv/S12-shard-stuck-replay.ts';
import { S13 } from './shardkv/S13-shard-install-any-time.ts';
import { S14 } from './shardkv/S14-shard-dedup-before-check.ts';
import { S15 } from './shardkv/S15-shard-gives-up-waiting.ts';
import { S16 } from './shardkv/S16-shard-departures-not-saved.ts';
import { S17 } from './shardkv/S17-shard-offer-once.ts';
import { S18 } from './shardkv/S18-shard-refusal-is-taken.ts';
import { S19 } from './shardkv/S19-shard-adopts-while-awaiting.ts';
import { S20 } from './shardkv/S20-shard-new-seq-after-wrong-group.ts';
import { S21 } from './shardkv/S21-shard-one-controller.ts';
import { S22 } from './shardkv/S22-shard-snap-no-sessions.ts';
import { S23 } from './shardkv/S23-shard-old-owner-reads.ts';
import { S24 } from './shardkv/S24-shard-drops-by-number.ts';
import { S25 } from './shardkv/S25-shard-any-copy-if-awaited.ts';
import { S26 } from './shardkv/S26-shard-installed-twice.ts';
import { S27 } from './shardkv/S27-shard-config-again.ts';
import { S28 } from './shardkv/S28-shard-keeper-not-in-snapshot.ts';
import { H01 } from './shardkv1/H01-shards-served-while-frozen.ts';
import { H02 } from './shardkv1/H02-shards-installed-again.ts';
import { H03 } from './shardkv1/H03-shards-deleted-early.ts';
import { H04 } from './shardkv1/H04-shards-change-not-planned.ts';
import { H05 } from './shardkv1/H05-shards-current-too-early.ts';
import { H06 } from './shardkv1/H06-shards-frozen-by-anybody.ts';
import { H07 } from './shardkv1/H07-shards-never-deleted.ts';
import { H08 } from './shardkv1/H08-shards-left-behind.ts';
import { H09 } from './shardkv1/H09-shards-plan-taken-over.ts';
import { H10 } from './shardkv1/H10-shards-block-all.ts';
import { H11 } from './shardkv1/H11-shards-number-not-saved.ts';

/**
 * The planted bugs of the labs, one a line. A letter stands for one lab: R Raft, K key/value, C controller, S shards,
 * M MapReduce. The systems have letters of their own (`../systems/index.ts`).
 */
export const LAB_BUGS: readonly LabBug[] = [
  ...GLOMERS_BUGS,
  R01,
  R02,
  R03,
  R04,
  R05,
  R06,
  R07,
  R08,
  R09,
  R11,
  R12,
  R13,
  R16,
  R17,
  R18,
  R19,
  R20,
  R21,
  R22,
  R23,
  R26,
  R27,
  R28,
  R29,
  R30,
  R31,
  R32,
  R33,
  R35,
  R36,
  R37,
  R38,
  R39,
  R40,
  R41,
  R42,
  R43,
  R44,
  R45,
  R46,
  R47,
  R48,
  R49,
  R50,
  R51,
  R52,
  R53,
  R54,
  R55,
  R56,
  R57,
  R58,
  R59,
  R60,
  R61,
  R62,
  R63,
  R64,
  R65,
  R66,
  K01,
  K02,
  K03,
  K04,
  K06,
  K07,
  K08,
  K09,
  K11,
  K13,
  K14,
  K15,
  K16,
  K17,
  K18,
  K19,
  K20,
  K21,
  K22,
  K23,
  K24,
  K25,
  K26,
  K27,
  K28,
  K29,
  K30,
  K31,
  K32,
  K33,
  K34,
  K35,
  K36,
  K37,
  K38,
  C01,
  C02,
  C04,
  C05,
  C06,
  C07,
  C08,
  C09,
  C10,
  C11,
  C12,
  C13,
  C14,
  C15,
  C16,
  C17,
  C18,
  C19,
  S01,
  S02,
  S03,
  S05,
  S06,
  S08,
  S09,
  S10,
  S11,
  S12,
  S13,
  S14,
  S15,
  S16,
  S17,
  S18,
  S19,
  S20,
  S21,
  S22,
  S23,
  S24,
  S25,
  S26,
  S27,
  S28,
  M01,
  M02,
  M03,
  M05,
  M07,
  M08,
  M09,
  M10,
  M11,
  M12,
  M13,
  M14,
  M15,
  M16,
  KA01,
  KA02,
  KA03,
  KA04,
  KA05,
  KA06,
  P01,
  P02,
  P03,
  P04,
  P05,
  P06,
  L01,
  L02,
  L03,
  L04,
  L05,
  A01,
  A02,
  A03,
  A04,
  A05,
  A06,
  A07,
  Q01,
  Q02,
  Q03,
  Q04,
  Q05,
  H01,
  H02,
  H03,
  H04,
  H05,
  H06,
  H07,
  H08,
  H09,
  H10,
  H11,
];
