// This file records a Raft lab's RPCs for `raft-playground judge`. It is part of raft-playground (MIT licence).
//
// Copy it next to labrpc.go, and add four lines there:
//
//	call := traceSend(&req)    // processReq: as its first line
//	call.traceReceive()        // processReq: before the line that calls dispatch
//	call.traceReply(r)         // processReq: after that line
//	rn.traceCrash(servername)  // DeleteServer: as its first line
//
// Add one line to the tester, where a server has its new ends and has not started yet:
//
//	sg.net.TraceBoot(sg, i, srv.endNames)       // since 2025: tester1/group.go, StartServer
//	cfg.net.TraceBoot(cfg, i, cfg.endnames[i])  // until 2024: raft/config.go, start1
//
// `RAFT_TRACE=traces go test` then writes one file for each cluster into the folder "traces".
// Without RAFT_TRACE, these lines do nothing.

package labrpc

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"log"
	"math"
	"math/bits"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"
)

var (
	traceFolder = os.Getenv("RAFT_TRACE")
	traceMu     sync.Mutex                     // guards both maps and all that they point to
	traceFiles  = map[interface{}]*traceFile{} // by cluster
	traceEnds   = map[interface{}]tracedEnd{}  // by end name
)

// traceFile is the trace of one cluster.
type traceFile struct {
	network *Network
	file    *os.File // nil after the network's Cleanup
	started time.Time
	lastID  int
	lastSeq int             // counts the lines, so that the judge notices if one is removed
	running []*tracedServer // by server index; nil while it is down
}

// tracedServer is one instance of a server, from its boot to its crash.
type tracedServer struct {
	trace *traceFile
	index int
	name  interface{} // in the network
}

type tracedEnd struct {
	owner *tracedServer
	dest  int
}

type tracedCall struct {
	src, dest          *tracedServer
	method             string
	requestID, replyID int
	received, handled  bool
}

// TraceBoot records that server `me` starts, and will reach its peer j through endNames[j].
// `cluster` is any pointer that is the same for all servers of one Raft group.
func (rn *Network) TraceBoot(cluster interface{}, me int, endNames []string) {
	if traceFolder == "" {
		return
	}
	rn.mu.Lock()
	name := rn.connections[endNames[me]]
	rn.mu.Unlock()
	traceRequire(name != nil, "call TraceBoot after the server's ends are connected")
	rn.DeleteServer(name) // Some tests restart a server that they did not shut down.

	traceMu.Lock()
	defer traceMu.Unlock()
	trace := traceFiles[cluster]
	if trace == nil {
		trace = createTrace(rn, len(endNames))
		traceFiles[cluster] = trace
		go trace.closeAfterCleanup(cluster)
	}
	traceRequire(trace.running[me] == nil, "DeleteServer must call rn.traceCrash(servername)")
	trace.running[me] = &tracedServer{trace, me, name}
	for peer, endName := range endNames {
		traceEnds[endName] = tracedEnd{trace.running[me], peer}
	}
	trace.write("boot", `"node":"%d"`, me)
}

func (rn *Network) traceCrash(name interface{}) {
	traceMu.Lock()
	defer traceMu.Unlock()
	for _, trace := range traceFiles {
		for i, server := range trace.running {
			if trace.network == rn && server != nil && server.name == name {
				trace.running[i] = nil
				trace.write("crash", `"node":"%d"`, i)
			}
		}
	}
}

// traceSend records a request. It returns nil for calls that are not recorded, such as a client's.
//
// A tester cannot stop a killed instance's goroutines, and some testers even reconnect them. What they say is not
// on their server's disk, so it would make a correct Raft look wrong. Their requests and replies are dropped.
func traceSend(req *reqMsg) *tracedCall {
	if traceFolder == "" {
		return nil
	}
	traceMu.Lock()
	end, isServer := traceEnds[req.endname]
	traceMu.Unlock()
	if !isServer {
		return nil
	}
	body := gobToJSON(req.args)

	traceMu.Lock()
	defer traceMu.Unlock()
	if !end.owner.isRunning() {
		req.endname = nil // The network treats an unknown end as disconnected.
		return nil
	}
	trace := end.owner.trace
	trace.lastID++
	call := &tracedCall{src: end.owner, dest: trace.running[end.dest], method: req.svcMeth, requestID: trace.lastID}
	trace.write("send", `"id":%d,"src":"%d","dest":"%d","type":%q,"body":%s`,
		call.requestID, call.src.index, end.dest, call.method, body)

	caller, network := req.replyCh, make(chan replyMsg)
	req.replyCh = network
	go func() { caller <- call.traceReturn(<-network) }()
	return call
}

// traceReceive also records deliveries to a killed instance, which may still write before the tester copies its disk.
func (call *tracedCall) traceReceive() {
	if call == nil {
		return
	}
	traceMu.Lock()
	defer traceMu.Unlock()
	call.received = true
	call.src.trace.write("recv", `"id":%d`, call.requestID)
}

// traceReply records the handler's reply, whether or not the network will lose it.
func (call *tracedCall) traceReply(reply replyMsg) {
	if call == nil || !reply.ok {
		return
	}
	body := gobToJSON(reply.reply)

	traceMu.Lock()
	defer traceMu.Unlock()
	traceRequire(call.received, "processReq must call call.traceReceive() before dispatch")
	call.handled = true
	if call.dest.isRunning() {
		trace := call.dest.trace
		trace.lastID++
		call.replyID = trace.lastID
		trace.write("send", `"id":%d,"re":%d,"src":"%d","dest":"%d","type":%q,"body":%s`,
			call.replyID, call.requestID, call.dest.index, call.src.index, call.method, body)
	}
}

// traceReturn records that a reply arrives, and returns what the caller gets.
func (call *tracedCall) traceReturn(reply replyMsg) replyMsg {
	traceMu.Lock()
	defer traceMu.Unlock()
	traceRequire(!reply.ok || call.handled, "processReq must call call.traceReply(r) after dispatch")
	if !reply.ok || call.replyID == 0 || !call.src.isRunning() {
		return replyMsg{}
	}
	call.src.trace.write("recv", `"id":%d`, call.replyID)
	return reply
}

func (server *tracedServer) isRunning() bool {
	return server != nil && server.trace.running[server.index] == server
}

// createTrace names the file after the running test, with the first number that is free.
func createTrace(network *Network, size int) *traceFile {
	test, stack := "cluster", string(debug.Stack())
	if match := regexp.MustCompile(`\.(Test\w+)[.(]`).FindStringSubmatch(stack); match != nil {
		test = match[1]
	}
	folder, err := filepath.Abs(traceFolder)
	if err == nil {
		err = os.MkdirAll(folder, 0777)
	}
	traceRequire(err == nil, err)

	trace := &traceFile{network: network, started: time.Now(), running: make([]*tracedServer, size)}
	for n := 1; trace.file == nil; n++ {
		path := filepath.Join(folder, fmt.Sprintf("%s-%d.jsonl", test, n))
		trace.file, err = os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0666)
		traceRequire(err == nil || os.IsExist(err), err)
	}
	fmt.Println("Recording", trace.file.Name())

	nodes := make([]string, size)
	for i := range nodes {
		nodes[i] = fmt.Sprintf(`"%d"`, i)
	}
	trace.write("start", `"nodes":[%s],"compacts":%t,"complete":true,"vouches":["fixed-voters","disks-survive","never-busy"]`, strings.Join(nodes, ","), testMayCompact(stack))
	return trace
}

// testMayCompact is false in parts A to C of the Raft lab, which take no snapshots. Elsewhere, the judge must excuse
// a server that lacks a committed entry.
func testMayCompact(stack string) bool {
	test := regexp.MustCompile(`\braft1?\.Test\w+[23][ABC]\(`).FindString(stack)
	return test == "" || strings.Contains(test, "Snap")
}

// write does not buffer, so a test that panics or times out loses no line.
func (trace *traceFile) write(event, format string, values ...interface{}) {
	if trace.file != nil {
		ms := time.Since(trace.started).Milliseconds()
		trace.lastSeq++
		fields := fmt.Sprintf(format, values...)
		_, err := fmt.Fprintf(trace.file, `{"ev":%q,"t":%d,%s,"seq":%d}`+"\n", event, ms, fields, trace.lastSeq)
		traceRequire(err == nil, err)
	}
}

func (trace *traceFile) closeAfterCleanup(cluster interface{}) {
	<-trace.network.done
	traceMu.Lock()
	defer traceMu.Unlock()
	trace.file.Close()
	trace.file = nil
	delete(traceFiles, cluster)
	for name, end := range traceEnds {
		if end.owner.trace == trace {
			delete(traceEnds, name)
		}
	}
}

// traceRequire ends the test rather than leave a gap in the trace, which would make a correct Raft look wrong.
func traceRequire(ok bool, problem interface{}) {
	if !ok {
		log.Fatalf("RAFT_TRACE: %v", problem)
	}
}

// gobToJSON translates the bytes that were really sent. encoding/gob needs a value's Go type to decode it, which a
// tester lacks if its servers are processes. But a gob describes its own types: see "Encoding Details" in that package.
func gobToJSON(data []byte) string {
	defer func() {
		if problem := recover(); problem != nil {
			traceRequire(false, fmt.Sprint("a message is not a gob: ", problem))
		}
	}()
	r := &gobReader{data, map[int64]gobType{}}
	r.uint() // a length
	return r.topLevelValue(r.typeID())
}

// The ids of gob's basic types, then the other kinds in the order of the fields of its wireType.
const (
	gobBool = iota + 1
	gobInt
	gobUint
	gobFloat
	gobBytes
	gobString
	gobComplex
	gobInterface
	gobArray
	gobSlice
	gobStruct
	gobMap
)

// Gob leaves out fields with these values, and nil pointers.
var gobZeros = map[int64]string{
	gobBool: "false", gobInt: "0", gobUint: "0", gobFloat: "0", gobString: `""`, gobSlice: "[]", gobMap: "[]",
}

type gobType struct {
	kind  int64
	parts []int64  // the type ids of the fields, of the element, or of key and element
	names []string // of the fields
}

type gobReader struct {
	data  []byte
	types map[int64]gobType
}

// typeID reads the definitions that precede a value, and the id of its type.
func (r *gobReader) typeID() int64 {
	id := r.int()
	for ; id < 0; id = r.int() {
		t := gobType{}
		r.fields(func(kind int) {
			t.kind = gobArray + int64(kind)
			r.fields(func(field int) {
				if field == 0 {
					r.nameAndID()
				} else if t.kind != gobStruct {
					t.parts = append(t.parts, r.int())
				} else {
					for n := r.uint(); n > 0; n-- {
						name, part := r.nameAndID()
						t.names, t.parts = append(t.names, name), append(t.parts, part)
					}
				}
			})
		})
		r.types[-id] = t
		r.uint() // a length
	}
	return id
}

func (r *gobReader) nameAndID() (name string, id int64) {
	r.fields(func(field int) {
		if field == 0 {
			name = string(r.bytes())
		} else {
			id = r.int()
		}
	})
	return name, id
}

func (r *gobReader) kind(id int64) int64 {
	if id <= gobInterface {
		return id
	}
	return r.types[id].kind
}

func (r *gobReader) topLevelValue(id int64) string {
	if r.kind(id) != gobStruct {
		r.uint() // always 0
	}
	return r.value(id)
}

// value returns JSON. Equal values give equal text. Bytes and long strings are shortened to their length and a hash.
func (r *gobReader) value(id int64) string {
	switch r.kind(id) {
	case gobBool:
		return strconv.FormatBool(r.uint() != 0)
	case gobInt:
		return strconv.FormatInt(r.int(), 10)
	case gobUint:
		return strconv.FormatUint(r.uint(), 10)
	case gobFloat:
		number := math.Float64frombits(bits.ReverseBytes64(r.uint()))
		if math.IsNaN(number) || math.IsInf(number, 0) {
			return fmt.Sprintf(`"%v"`, number)
		}
		return fmt.Sprint(number)
	case gobComplex:
		return "[" + r.value(gobFloat) + "," + r.value(gobFloat) + "]"
	case gobString:
		text := string(r.bytes())
		if len(text) > 80 {
			text = fmt.Sprintf("%.20s… %s", text, traceDigest([]byte(text)))
		}
		quoted, _ := json.Marshal(text)
		return string(quoted)
	case gobInterface:
		if typeName := r.bytes(); len(typeName) == 0 {
			return "null"
		}
		concrete := r.typeID()
		r.uint() // a length
		return r.topLevelValue(concrete)
	case gobArray, gobSlice, gobMap:
		return r.list(r.types[id])
	case gobStruct:
		return r.object(r.types[id])
	default: // bytes, or a type that encodes itself
		return `"` + traceDigest(r.bytes()) + `"`
	}
}

// list writes a map as sorted pairs, because its keys need not be strings.
func (r *gobReader) list(t gobType) string {
	items := make([]string, r.uint())
	for i := range items {
		items[i] = r.value(t.parts[0])
		if t.kind == gobMap {
			items[i] = "[" + items[i] + "," + r.value(t.parts[1]) + "]"
		}
	}
	if t.kind == gobMap {
		sort.Strings(items)
	}
	return "[" + strings.Join(items, ",") + "]"
}

func (r *gobReader) object(t gobType) string {
	items := make([]string, len(t.parts))
	r.fields(func(i int) { items[i] = r.value(t.parts[i]) })
	for i, value := range items {
		if value == "" {
			value = gobZeros[r.kind(t.parts[i])]
		}
		if value == "" {
			value = "null"
		}
		items[i] = `"` + t.names[i] + `":` + value
	}
	return "{" + strings.Join(items, ",") + "}"
}

// fields calls read with the number of each field of a struct that was sent.
func (r *gobReader) fields(read func(field int)) {
	for field, delta := -1, r.uint(); delta != 0; delta = r.uint() {
		field += int(delta)
		read(field)
	}
}

func (r *gobReader) uint() (n uint64) {
	first := r.take(1)[0]
	if first < 128 {
		return uint64(first)
	}
	for _, b := range r.take(uint64(-first)) {
		n = n<<8 | uint64(b)
	}
	return n
}

func (r *gobReader) int() int64 {
	n := r.uint()
	return int64(n>>1) ^ -int64(n&1)
}

func (r *gobReader) bytes() []byte { return r.take(r.uint()) }

func (r *gobReader) take(n uint64) (taken []byte) {
	taken, r.data = r.data[:n], r.data[n:]
	return taken
}

func traceDigest(data []byte) string {
	return fmt.Sprintf("%d bytes #%.6x", len(data), sha256.Sum256(data))
}
