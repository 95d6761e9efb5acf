package labrpc

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
)

// Stand-ins for the parts of a lab's RPC package that trace.go uses. The tests move each message themselves.

type Network struct {
	connections map[interface{}]interface{}
	done        chan struct{}
	mu          sync.Mutex
	omitsCrash  bool
}

type reqMsg struct {
	args    []byte
	endname interface{}
	replyCh chan replyMsg
	svcMeth string
}

type replyMsg struct {
	reply []byte
	ok    bool
}

func (network *Network) DeleteServer(name interface{}) {
	if !network.omitsCrash {
		network.traceCrash(name)
	}
}

type cluster struct {
	t       *testing.T
	network *Network
	ends    [3][]string
}

// newCluster boots three servers. It records into RAFT_TRACE if that is set.
func newCluster(t *testing.T) *cluster {
	if traceFolder == "" {
		traceFolder = t.TempDir()
		t.Cleanup(func() { traceFolder = "" })
	}
	return bootCluster(t)
}

func bootCluster(t *testing.T) *cluster {
	c := &cluster{t: t, network: &Network{connections: map[interface{}]interface{}{}, done: make(chan struct{})}}
	t.Cleanup(func() { close(c.network.done) })
	for server := range c.ends {
		c.boot(server)
	}
	return c
}

var endCount int

func (c *cluster) boot(server int) {
	c.ends[server] = nil
	for peer := range c.ends {
		endCount++
		end := fmt.Sprint("end-", endCount)
		c.ends[server] = append(c.ends[server], end)
		c.network.connections[end] = peer
	}
	c.network.TraceBoot(c, server, c.ends[server])
}

type rpc struct {
	*tracedCall
	request reqMsg
	caller  chan replyMsg
	reply   replyMsg
}

func send(end, method string, args interface{}) *rpc {
	r := &rpc{caller: make(chan replyMsg, 1)}
	r.request = reqMsg{encode(args), end, r.caller, method}
	r.tracedCall = traceSend(&r.request)
	return r
}

func (r *rpc) handle(reply interface{}) *rpc {
	r.traceReceive()
	r.reply = replyMsg{encode(reply), true}
	r.traceReply(r.reply)
	return r
}

// finish delivers the reply, and says whether the caller got it.
func (r *rpc) finish() bool {
	r.request.replyCh <- r.reply
	got := <-r.caller
	return got.ok && bytes.Equal(got.reply, r.reply.reply)
}

func (r *rpc) lose() bool {
	r.reply = replyMsg{}
	return r.finish()
}

func encode(value interface{}) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

func (c *cluster) path() string {
	traceMu.Lock()
	defer traceMu.Unlock()
	return traceFiles[c].file.Name()
}

// lines reads the file while it is still open, and leaves out the times.
func (c *cluster) lines() []string {
	data, err := os.ReadFile(c.path())
	if err != nil {
		c.t.Fatal(err)
	}
	return strings.Fields(regexp.MustCompile(`"t":\d+,`).ReplaceAllString(string(data), ""))
}

// events lists what followed the first boots, such as "send recv crash".
func (c *cluster) events() string {
	events := c.lines()[1+len(c.ends):]
	for i, line := range events {
		events[i] = strings.Split(line, `"`)[3]
	}
	return strings.Join(events, " ")
}
