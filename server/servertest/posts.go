package servertest

import (
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// AlsoHolds gives a user one more post, and returns its ID.
func (w *World) AlsoHolds(login, unit string, role procedure.Role) string {
	w.T.Helper()
	post := Post(login, unit, role)
	post.ID += "-" + unit + "-" + string(role)
	require.NoError(w.T, w.SavePost(w.T.Context(), post))
	w.App.Access.InvalidateCache()
	return post.ID
}

// In returns a client that is signed in as a user, with a post as the active one.
func (w *World) In(login, post string) *Client {
	w.T.Helper()
	c := w.As(login)
	Expect(w.T, 200, c.Do("PUT", "/session/post", map[string]string{"post": post}))
	return c
}
