package notify_test

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
)

func TestOnlyTheHoldersLinkOpensTheTask(t *testing.T) {
	t.Parallel()
	require.Equal(t, "/N?act=N.4", notify.Parcel{Link: "/N", Task: "N.4"}.DirectLink())
	require.Equal(t, "/N", notify.Parcel{Link: "/N", Task: "N.4", Kind: notify.Escalated}.DirectLink())
	require.Equal(t, "/N", notify.Parcel{Link: "/N"}.DirectLink())
	require.Empty(t, notify.Parcel{Task: "N.4"}.DirectLink())
}

func TestAPlainLetterEndsWithItsLink(t *testing.T) {
	t.Parallel()
	l := notify.Letter{Subject: "催办", Text: "请办理"}
	for link, want := range map[string]string{"": "请办理\n", "/N": "请办理\n\n/N\n"} {
		require.Equal(t, want, l.PlainText(link))
		require.Equal(t, "催办\n"+want, l.Chat(link))
	}
}

func TestEachParcelGetsItsOwnResult(t *testing.T) {
	t.Parallel()
	failures := map[string]error{"a": errors.New("拒收")}
	send := notify.SenderFunc(func(_ context.Context, p notify.Parcel) error { return failures[p.ID] })
	require.Equal(t, []error{failures["a"], nil}, send.Send(t.Context(), []notify.Parcel{{ID: "a"}, {ID: "b"}}))
}
