package embedded

import (
	"runtime"
	"strings"

	"google.golang.org/grpc/encoding"
	grpcproto "google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"
)

func init() { encoding.RegisterCodecV2(roomy{encoding.GetCodecV2(grpcproto.Name)}) } // gRPC takes codecs only before it is used

// roomy is gRPC's own codec, but makes room on the stack when it reads a request. The engine serves each in a new goroutine, some hundred
// calls deep, and the runtime moves all of these whenever the stack is full: a fourteenth of the engine's time. While the request is read
// there is next to nothing to move. The engine has no setting for its servers by which goroutines could be kept.
type roomy struct{ encoding.CodecV2 }

func (r roomy) Unmarshal(data mem.BufferSlice, v any) error {
	if m, is := v.(proto.Message); is && strings.HasSuffix(string(proto.MessageName(m)), "Request") {
		makeRoom()
	}
	return r.CodecV2.Unmarshal(data, v)
}

// makeRoom leaves a stack of 64 KiB.
//
//go:noinline
func makeRoom() {
	var room [32 << 10]byte
	runtime.KeepAlive(&room)
}
