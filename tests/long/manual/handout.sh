# Puts a reader into a solved handout of 2026 with one bug: `bug=NAME; . handout.sh`.
cd "${start:=$PWD}"
export start
rm -rf 6.5840
node "$CLONE/scripts/go-since-2025.mjs" 6.5840 --tester
cd 6.5840/src/raft1
case $bug in
  race) sed -i 's/^\tfor !rf.killed() {/&\n\t\tisLeader := rf.role == leader/; s/if rf.role == leader {/if isLeader {/' election.go ;;
  gap)
    cd ../kvraft1/rsm
    sed -i '/With the lock nothing/,/rsm.settle/{/With the lock\|rsm.mu/d; s/^\trsm.settle/\trsm.mu.Lock()\n&/}' rsm.go
    ;;
  stall)
    cd ../kvraft1
    sed -i 's/rsm.waiting\[index\] = own/rsm.waiting[term] = own/' rsm/rsm.go
    ;;
  *) echo "there is no bug '$bug' in handout.sh"; exit 2 ;;
esac
