package embedded

import (
	"runtime"
	"strings"

	"google.golang.org/grpc/encoding"
	grpcproto "google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"
)

// gRPC takes codecs only before it is used
func init() { encoding.RegisterCodecV2(stackGrowingCodec{encoding.GetCodecV2(grpcproto.Name)}) }

// stackGrowingCodec is gRPC's own codec, but grows the goroutine's stack before it decodes a request. The engine
// serves each request in a new goroutine, some hundred calls deep, and the runtime copies the stack each time it is
// full: a fourteenth of the engine's time. During decoding there is almost nothing to copy. The engine has no setting
// to reuse server goroutines.
type stackGrowingCodec struct{ encoding.CodecV2 }

// Unmarshal decodes a message, and first grows the goroutine's stack if the message is a request.
func (r stackGrowingCodec) Unmarshal(data mem.BufferSlice, v any) error {
	if m, is := v.(proto.Message); is && strings.HasSuffix(string(proto.MessageName(m)), "Request") {
		growStack()
	}
	return r.CodecV2.Unmarshal(data, v)
}

// growStack makes the runtime grow the calling goroutine's stack to 64 KiB.
//
//go:noinline
func growStack() {
	var room [32 << 10]byte
	runtime.KeepAlive(&room)
}
