package labrpc

import (
	"encoding/gob"
	"encoding/json"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"
)

type voteArgs struct{ Term, LastLogIndex, LastLogTerm int }

type voteReply struct {
	Term        int
	VoteGranted bool
}

type entry struct {
	Command interface{}
	Term    int
}

type appendArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []entry
}

type appendReply struct {
	Term    int
	Success bool
}

var granted = voteReply{1, true}

func (c *cluster) requestVote(src, dest int) *rpc {
	return send(c.ends[src][dest], "Raft.RequestVote", voteArgs{Term: 1})
}

func expect(t *testing.T, got, want interface{}) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("\n got %v\nwant %v", got, want)
	}
}

func TestRecordsRequestAndReply(t *testing.T) {
	c := newCluster(t)
	expect(t, c.requestVote(2, 1).handle(voteReply{1, false}).finish(), true)
	expect(t, c.lines(), []string{
		`{"ev":"start","nodes":["0","1","2"],"compacts":true,"complete":true,"vouches":["fixed-voters","disks-survive","never-busy"],"seq":1}`,
		`{"ev":"boot","node":"0","seq":2}`,
		`{"ev":"boot","node":"1","seq":3}`,
		`{"ev":"boot","node":"2","seq":4}`,
		`{"ev":"send","id":1,"src":"2","dest":"1","type":"Raft.RequestVote","body":{"Term":1,"LastLogIndex":0,"LastLogTerm":0},"seq":5}`,
		`{"ev":"recv","id":1,"seq":6}`,
		`{"ev":"send","id":2,"re":1,"src":"1","dest":"2","type":"Raft.RequestVote","body":{"Term":1,"VoteGranted":false},"seq":7}`,
		`{"ev":"recv","id":2,"seq":8}`,
	})
}

func TestLostMessagesHaveNoRecv(t *testing.T) {
	c := newCluster(t)
	expect(t, c.requestVote(0, 1).lose(), false)
	expect(t, c.requestVote(0, 1).handle(granted).lose(), false)
	expect(t, c.events(), "send send recv send")
}

func TestKilledInstanceCannotSend(t *testing.T) {
	c := newCluster(t)
	oldEnd := c.ends[0][1]
	c.network.DeleteServer(0)
	expect(t, send(oldEnd, "Raft.RequestVote", voteArgs{}).request.endname, nil)
	c.boot(0)
	expect(t, send(oldEnd, "Raft.RequestVote", voteArgs{}).request.endname, nil)
	expect(t, c.events(), "crash boot")
}

func TestKilledInstanceNeitherRepliesNorGetsReplies(t *testing.T) {
	c := newCluster(t)
	incoming, outgoing := c.requestVote(1, 0), c.requestVote(0, 2).handle(granted)
	c.boot(0)
	expect(t, incoming.handle(granted).finish(), false)
	expect(t, outgoing.finish(), false)
	expect(t, c.events(), "send send recv send crash boot recv")
}

func TestClientsAreNotRecorded(t *testing.T) {
	c := newCluster(t)
	expect(t, send("client", "KV.Get", "key").handle("value").finish(), true)
	expect(t, c.events(), "")
}

func TestOffWithoutVariable(t *testing.T) {
	defer func(folder string) { traceFolder = folder }(traceFolder)
	traceFolder = ""
	c := bootCluster(t)
	c.network.DeleteServer(0)
	call := c.requestVote(0, 1)
	expect(t, call.request.endname, c.ends[0][1])
	expect(t, call.handle(granted).finish(), true)
	files, _ := filepath.Glob("*.jsonl")
	expect(t, len(files), 0)
}

func TestFilePerCluster(t *testing.T) {
	first, second := newCluster(t), newCluster(t)
	first.network.DeleteServer(0)
	second.requestVote(0, 1).lose()
	expect(t, filepath.Base(first.path())+" "+first.events(), "TestFilePerCluster-1.jsonl crash")
	expect(t, filepath.Base(second.path())+" "+second.events(), "TestFilePerCluster-2.jsonl send")
}

func TestOnlyKnownTestsRuleOutCompaction(t *testing.T) {
	for function, want := range map[string]bool{
		"6.5840/raft1.TestUnreliableAgree3C": false,
		"6.824/raft.TestBackup2B":            false,
		"6.5840/raft1.TestSnapshotBasic3D":   true,
		"6.824/raft.TestSnapshot2C":          true,
		"6.824/kvraft.TestSpeed3B":           true,
		"6.5840/raft1.TestMyOwn":             true,
	} {
		if testMayCompact(function+"(0x1)") != want {
			t.Errorf("%s: want %v", function, want)
		}
	}
}

func TestConcurrentCallsWriteWholeLines(t *testing.T) {
	c := newCluster(t)
	var calls sync.WaitGroup
	for i := 0; i < 200; i++ {
		calls.Add(1)
		go func() {
			defer calls.Done()
			c.requestVote(0, 1).handle(granted).finish()
		}()
	}
	calls.Wait()
	distinct := map[string]bool{}
	for _, line := range c.lines() {
		expect(t, json.Valid([]byte(line)), true)
		distinct[line] = true
	}
	expect(t, len(distinct), 4+4*200)
}

func TestMistakesEndTheProcessWithTheirCause(t *testing.T) {
	reply := replyMsg{encode(granted), true}
	mistakes := map[string]func(c *cluster){
		"must call call.traceReceive": func(c *cluster) { c.requestVote(0, 1).traceReply(reply) },
		"must call call.traceReply":   func(c *cluster) { c.requestVote(0, 1).traceReturn(reply) },
		"must call rn.traceCrash":     func(c *cluster) { c.network.omitsCrash = true; c.boot(0) },
		"ends are connected":          func(c *cluster) { c.network.TraceBoot(c, 0, []string{"unknown"}) },
		"not a gob":                   func(c *cluster) { gobToJSON([]byte("{}")) },
		"mkdir":                       func(c *cluster) { traceFolder = c.path(); bootCluster(t) },
	}
	if mistake := mistakes[os.Getenv("MISTAKE")]; mistake != nil {
		mistake(newCluster(t))
		return
	}
	for message := range mistakes {
		child := exec.Command(os.Args[0], "-test.run", t.Name())
		child.Env = append(os.Environ(), "MISTAKE="+message, "RAFT_TRACE="+t.TempDir())
		if output, err := child.CombinedOutput(); err == nil || !strings.Contains(string(output), message) {
			t.Errorf("want a failure with %q, got: %s", message, output)
		}
	}
}

func TestGobToJSON(t *testing.T) {
	type zeros struct {
		B      bool
		U      uint8
		F      float64
		S      string
		L      []int
		M      map[int]int
		A      [2]int
		Next   *zeros
		Done   chan bool
		hidden int
	}
	type put struct{ Keys []string }
	type op struct{ Request interface{} }
	type noop struct{}
	gob.Register(put{})
	gob.Register(op{})
	gob.Register(noop{})

	for want, value := range map[string]interface{}{
		`[0,-1,63,64,-129,9223372036854775807]`: []int64{0, -1, 63, 64, -129, math.MaxInt64},
		`18446744073709551615`:                  uint64(math.MaxUint64),
		`[1.5,1e+100,"NaN","-Inf"]`:             []float64{1.5, 1e100, math.NaN(), math.Inf(-1)},
		`[1,-2]`:                                complex(1, -2),
		`"é\"\n\u001b"`:                         "é\"\n\x1b",
		`[[[1],"a"],[[2],"b"],[[3],"c"]]`:       map[[1]int]string{{3}: "c", {2}: "b", {1}: "a"},

		// The hashes are those of SHA-256's published examples.
		`"3 bytes #ba7816bf8f01"`:                             []byte("abc"),
		`"aaaaaaaaaaaaaaaaaaaa… 1000000 bytes #cdc76e5c9914"`: strings.Repeat("a", 1000000),

		`{"B":false,"U":0,"F":0,"S":"","L":[],"M":[],"A":[0,0],"Next":null}`: &zeros{hidden: 1},
		`[{"Command":null,"Term":0},{"Command":0,"Term":1}]`:                 []entry{{}, {0, 1}},
		`{"Command":{"Request":{"Keys":["x"]}},"Term":7}`:                    entry{op{put{[]string{"x"}}}, 7},
		`[{"Request":{}},null,{"Request":{}},true]`:                          []interface{}{op{noop{}}, nil, op{noop{}}, true},
	} {
		expect(t, gobToJSON(encode(value)), want)
		expect(t, json.Valid([]byte(want)), true)
	}

	epoch := time.Unix(0, 0).UTC()
	ownEncoding, _ := epoch.GobEncode()
	expect(t, gobToJSON(encode(struct{ At time.Time }{epoch})), `{"At":"`+traceDigest(ownEncoding)+`"}`)
}

// scripts/go.mjs gives the traces of the next two tests to the judge.

func TestCommitAndRestart(t *testing.T) {
	c := newCluster(t)
	replicate := func(args appendArgs) *rpc { return send(c.ends[0][1], "Raft.AppendEntries", args) }
	c.requestVote(0, 1).handle(granted).finish()
	replicate(appendArgs{Term: 1, Entries: []entry{{"x", 1}}}).handle(appendReply{1, true}).finish()
	oldEnd := c.ends[1][2]
	c.network.DeleteServer(1)
	send(oldEnd, "Raft.RequestVote", voteArgs{5, 1, 1}).lose() // If recorded, the server's term would seem to fall.
	c.boot(1)
	expect(t, replicate(appendArgs{1, 1, 1, 1, nil}).handle(appendReply{1, true}).finish(), true)
}

func TestForgottenVote(t *testing.T) {
	c := newCluster(t)
	c.requestVote(0, 1).handle(granted).lose()
	c.boot(1)
	c.requestVote(2, 1).handle(granted).finish()
	expect(t, c.events(), "send recv send crash boot send recv send recv")
}
