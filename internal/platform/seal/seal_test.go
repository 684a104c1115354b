package seal_test

import (
	"encoding/hex"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/seal"
)

// TestLock: what was sealed opens for its owner and with its key, and for nobody else; nobody sees that two
// contents are the same.
func TestLock(t *testing.T) {
	t.Parallel()
	key := seal.Key{1}.For("people 1")
	sealed := key.Lock().SealText("li", "示例-李四")
	require.NotEqual(t, sealed, key.Lock().SealText("li", "示例-李四"))
	text, ok := key.Lock().OpenText("li", sealed)
	require.True(t, ok)
	require.Equal(t, "示例-李四", text)
	for name, open := range map[string]func() (string, bool){
		"another owner":    func() (string, bool) { return key.Lock().OpenText("wang", sealed) },
		"another purpose":  func() (string, bool) { return seal.Key{1}.For("people 2").Lock().OpenText("li", sealed) },
		"another secret":   func() (string, bool) { return seal.Key{2}.For("people 1").Lock().OpenText("li", sealed) },
		"a part of it":     func() (string, bool) { return key.Lock().OpenText("li", sealed[:9]) },
		"not sealed":       func() (string, bool) { return key.Lock().OpenText("li", "示例-李四") },
		"changed":          func() (string, bool) { return key.Lock().OpenText("li", sealed[:20]+"AA"+sealed[22:]) },
		"without its mark": func() (string, bool) { return key.Lock().OpenText("li", sealed[3:]) },
	} {
		text, ok := open()
		require.False(t, ok, name)
		require.Empty(t, text, name)
	}
}

// TestSame: the same text is sealed the same, and only under the same key.
func TestSame(t *testing.T) {
	t.Parallel()
	key := seal.Key{1}
	sealed := key.SealSame("示例-李四")
	require.Equal(t, sealed, key.SealSame("示例-李四"))
	require.NotEqual(t, sealed, key.SealSame("示例-李五"))
	require.NotEqual(t, sealed, seal.Key{2}.SealSame("示例-李四"))
	text, ok := key.Lock().OpenText("", sealed)
	require.True(t, ok)
	require.Equal(t, "示例-李四", text)
}

// TestKept: installations hold what was sealed and named with these keys.
func TestKept(t *testing.T) {
	t.Parallel()
	key := seal.Key{1, 2, 3}.For("gongzhi notify choices 1")
	require.Equal(t, "07d5e1cd9edaa5eadac938f21d09927ec1fa503fe65a17199e05ad91b9e314bb", hex.EncodeToString(key[:]))
	require.Equal(t, "a63b8dd3f8aa400b843381ca3beb15db863530058cc22757f79c265028d2cc16",
		hex.EncodeToString(key.Digest("digest li")))
	text, ok := key.Lock().OpenText("li", "v1.sZYa0bp8cTTQUL6+AdV8jh1w1YQQ5t77QWCSlE5auYURPu5vYOk0nSc")
	require.True(t, ok)
	require.Equal(t, "示例-李四", text)
}

// TestRoom: contents of any length open one after the other in the same room, also when the first key that is
// tried is not theirs.
func TestRoom(t *testing.T) {
	t.Parallel()
	old := seal.SingleKeyRing(seal.Key{1}).Lock("people 1")
	both := seal.Ring{Keys: []seal.Key{{2}, {1}}}.Lock("people 1")
	var buf []byte
	for _, n := range []int{0, 1, 700, 2, 5000, 699} {
		want := strings.Repeat("李", n)
		for _, lock := range []seal.Lock{old, both} {
			got, ok := both.OpenColumn(&buf, "li", lock.SealText("li", want))
			require.True(t, ok, n)
			require.Equal(t, want, string(got))
		}
	}
}
