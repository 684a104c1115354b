package rest

import (
	"context"
	"net/http"

	"gongzhi/internal/platform/urlpath"
)

// StatusReply is an output whose status depends on the result.
type StatusReply[T any] struct {
	Status int
	Body   T
}

// CommandResult is a pointer to the result of a stored command.
type CommandResult[R any] interface {
	*R
	// SetPollPath reports whether the command is still pending. If so, it adds to the result the command's
	// path below commands.
	SetPollPath(commands string) (pending bool)
}

// BindCommand binds a handler that stores a command under the request's idempotency key. done is the HTTP status of a
// finished command; a pending one gets 202 and a path to poll.
func BindCommand[I, R any, P CommandResult[R]](done int, h Handler[I, R]) Binder {
	return Bind(func(ctx context.Context, in *I) (*StatusReply[R], error) {
		result, err := h(ctx, in)
		if err != nil {
			return nil, err
		}
		if P(result).SetPollPath(Path(ctx, urlpath.API+"/commands/")) {
			return &StatusReply[R]{Status: http.StatusAccepted, Body: *result}, nil
		}
		return &StatusReply[R]{Status: done, Body: *result}, nil
	})
}
