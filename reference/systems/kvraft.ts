import { clerkProgram } from 'labs/programs/clerk';
import { kvServerProgram } from 'labs/programs/kvserver';
import { makeClerk, makeKVServer } from '../labs/kvraft.ts';

/** The reference key/value service on Raft, which `labs compare` runs for users who have none of their own. */
export const programs = { kvserver: kvServerProgram({ makeKVServer }), clerk: clerkProgram({ makeClerk }) };
