import type { GoLibrary } from './go-library.ts';

const [CLIENT, SERVER] = ['net/rpc/client.go', 'net/rpc/server.go'];

/**
 * Lets `src/languages/go/guest/real-net` carry the calls of `net/rpc`. A client first asks over its connection which server is at the
 * other end. Its calls stay pending as usual, so they fail when the connection ends or its deadline passes.
 */
export function rpc(library: GoLibrary): void {
  library.replace(CLIENT, /^package rpc$/m, 'package clause', '$&; import labstime "time"');
  library.replace(CLIENT, /^type Client struct \{/m, 'type Client', '$& labsOnce sync.Once; labsPlace string;');
  library.prepend(CLIENT, 'Client.send', 'if $this.labsSend($all) { return }');
  library.append(CLIENT, OF_CLIENT);
  library.replace(SERVER, /^package rpc$/m, 'package clause', '$&; import labsstrings "strings"');
  library.replace(
    SERVER,
    /= (\w+)\.ReadRequestHeader\((\w+)\)/,
    'reading of a header',
    '= server.labsReadHeader($1, $2)',
  );
  library.prepend(SERVER, 'Server.register', 'LabsRegistered($1)');
  library.append(SERVER, OF_SERVER);
}

const OF_CLIENT = `var LabsSend func(place string, call *Call, take func() bool, done func()) bool

func (client *Client) labsSend(call *Call) bool {
	if _, isGob := client.codec.(*gobClientCodec); !isGob || LabsSend == nil || call.ServiceMethod == labsQuestion { return false }
	client.labsOnce.Do(func() {
		// Go must not wait for a server that does not read.
		patience, place := labstime.NewTimer(20 * labstime.Millisecond), ""
		defer patience.Stop()
		select {
		case <-client.Go(labsQuestion, 0, &place, nil).Done: client.labsPlace = place
		case <-patience.C:
		}
	})
	client.mutex.Lock()
	if client.shutdown || client.closing { client.mutex.Unlock(); return false }
	seq := client.seq
	client.seq++
	client.pending[seq] = call
	client.mutex.Unlock()
	take := func() bool {
		client.mutex.Lock()
		defer client.mutex.Unlock()
		delete(client.pending, seq)
		return !client.shutdown
	}
	return LabsSend(client.labsPlace, call, take, call.done) || !take()
}`;

const OF_SERVER = `const labsQuestion = "labs: where are you?"

var LabsLocate func(*Server) string
var LabsRegistered = func(receiver interface{}) {}

func (server *Server) labsReadHeader(codec ServerCodec, req *Request) error {
	if err := codec.ReadRequestHeader(req); err != nil || req.ServiceMethod != labsQuestion { return err }
	codec.ReadRequestBody(nil)
	// A codec of the program's own has to see every call.
	place := ""
	if _, isGob := codec.(*gobServerCodec); isGob { place = LabsLocate(server) }
	codec.WriteResponse(&Response{Seq: req.Seq}, place)
	*req = Request{}
	return codec.ReadRequestHeader(req)
}

func (server *Server) LabsMethod(name string) (receiver reflect.Value, method reflect.Method, failure string) {
	dot := labsstrings.LastIndex(name, ".")
	if dot < 0 { return receiver, method, "rpc: service/method request ill-formed: " + name }
	found, ok := server.serviceMap.Load(name[:dot])
	if !ok { return receiver, method, "rpc: can't find service " + name }
	s := found.(*service)
	if s.method[name[dot+1:]] == nil { return receiver, method, "rpc: can't find method " + name }
	return s.rcvr, s.method[name[dot+1:]].method, ""
}`;
