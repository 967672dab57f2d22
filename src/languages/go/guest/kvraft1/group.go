package kvraft

import "MODULE/tester1"

// Gid is the service's group. The hand-out's server takes it from the course's tests.
const Gid = tester.GRP0
