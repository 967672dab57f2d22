# Puts a reader into a TypeScript workspace that has one bug: `bug=NAME; . workspace.sh`.
cd "${start:=$PWD}"
export start
rm -rf my-labs
mkdir my-labs
cd my-labs
cp -r "$CLONE"/reference/labs/raft "$CLONE"/reference/labs/raft.ts .
echo '{ "version": 1, "course": "2022" }' > grading.config.json
case $bug in
  vote) sed -i 's/if (lastLogTerm !== server.log.lastTerm) return .*/if (lastLogTerm > server.log.lastTerm) return true;/' raft/request-vote.ts ;;
  commit) sed -i 's/return server.log.termAt(index) === server.currentTerm;/return true;/' raft/leader.ts ;;
  kept-vote) sed -i '/^  server.votedFor = null;/d' raft/roles.ts ;;
  late-shard)
    cp -r "$CLONE"/reference/labs/. .
    sed -i 's/if (cargo.configNum !== this.config.num || .*/if (!this.isAssigned(cargo.shard)) return;/' shardkv/shard-machine.ts
    sed -i '/if (this.machine.hasReceived(cargo)) return { err/d' shardkv/handover.ts ;;
  *) echo "there is no bug '$bug' in workspace.sh"; exit 2 ;;
esac
