package verify

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestCheckpointsAlone shows a fork and a roll-back to whoever kept a checkpoint, before there is anything to recount.
func TestCheckpointsAlone(t *testing.T) {
	t.Parallel()
	w := newWorld(t, tamper{})
	early, late := w.points[0], w.points[len(w.points)-1]
	otherRoot := w.point(t, early.Size, w.root(t, early.Size-1), opens.Add(time.Hour))
	older := w.point(t, early.Size-1, w.root(t, early.Size-1), closes.Add(time.Hour))
	otherSecret, _ := makeKey()

	foreign := (&world{secret: otherSecret}).point(t, early.Size, w.root(t, early.Size), opens)
	for name, c := range map[string]struct {
		later, kept string
		want        []string
	}{
		"the same":           {later: early.Note, kept: early.Note, want: []string{}},
		"longer":             {later: late.Note, kept: early.Note, want: []string{}},
		"in the other order": {later: early.Note, kept: late.Note, want: []string{}},
		"copied through a mail": {
			later: late.Note,
			kept:  "您好：\r\n\r\n" + strings.ReplaceAll(early.Note, "\n", "\r\n") + "\r\n-- \r\n街道办",
			want:  []string{},
		},
		"another ledger":         {later: otherRoot.Note, kept: early.Note, want: []string{pointFork}},
		"an older copy":          {later: older.Note, kept: early.Note, want: []string{pointBack}},
		"of somebody else's key": {later: late.Note, kept: foreign.Note, want: []string{pointKeptOwn}},
		"damaged": {
			later: late.Note,
			kept:  strings.Replace(early.Note, "at 2026", "at 2025", 1),
			want:  []string{pointKeptOwn},
		},
	} {
		r, err := CompareCheckpoints(c.later, []string{c.kept}, w.key)
		require.NoError(t, err, name)
		require.Equal(t, c.want, ended(Report{Checks: r.Checks}, Failed), name)
		require.Equal(t, len(c.want) == 0, r.OK(), name)
		require.Equal(t, number, r.Number)
	}

	for _, text := range []string{"", foreign.Note, w.sign(t, w.secret, "gongzhi/"+number+"\nexport 1\nsha256 00\n")} {
		_, err := CompareCheckpoints(text, nil, w.key)
		require.ErrorIs(t, err, ErrCheckpoint)
	}
	_, err := CompareCheckpoints(late.Note, nil, "x")
	require.ErrorIs(t, err, ErrCheckpoint)
}
