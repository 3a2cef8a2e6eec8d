package raft

import (
	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type (
	ApplyMsg  = raftapi.ApplyMsg
	clientEnd = labrpc.ClientEnd
)

var newEncoder, newDecoder = labgob.NewEncoder, labgob.NewDecoder

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan ApplyMsg) raftapi.Raft {
	tester.Annotate("peer", "starts", "")
	save := persister.Save
	if has("erase_snapshot") {
		save = savingEachSnapshotOnce(persister.Save)
	}
	r := load(peers, me, persister.ReadRaftState(), save)
	r.snapshot = persister.ReadSnapshot()
	if has("decode_snapshot") && len(r.snapshot) > 0 {
		r.checkIndexInSnapshot()
	}
	if has("panic_in_make") {
		panic("a file is missing")
	}
	r.sendSnapshot = r.callInstallSnapshot
	r.run(applyCh)
	if has("cond_install_snapshot") {
		return raftOf2021{r}
	}
	return r
}
