package jsontree

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/slicex"
)

func patchOf(before, after string) Patch { return NewPatch([]byte(before), []byte(after)) }

func TestPatch_Merge(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ before, after, version, want string }{
		"the same value":      {before: `{"a":1,"b":2}`, after: `{"a":7,"b":2}`, version: `{"a":1}`, want: `{"a":7}`},
		"another value stays": {before: `{"a":1}`, after: `{"a":7}`, version: `{"a":3}`, want: `{"a":3}`},
		"a cleared field":     {before: `{"a":1,"b":2}`, after: `{"b":2}`, version: `{"a":1,"c":3}`, want: `{"c":3}`},
		"a forgotten field":   {before: `{"b":2}`, after: `{"a":1,"b":2}`, version: `{"c":3}`, want: `{"a":1,"c":3}`},
		"a large number": {
			before:  `{"a":1}`,
			after:   `{"a":2}`,
			version: `{"a":1,"n":9007199254740993}`,
			want:    `{"a":2,"n":9007199254740993}`,
		},
		"a row by its name": {
			before:  `{"r":[{"name":"甲","n":1},{"name":"乙","n":7}]}`,
			after:   `{"r":[{"name":"甲","n":1},{"name":"乙","n":70}]}`,
			version: `{"r":[{"name":"乙","n":7}]}`,
			want:    `{"r":[{"n":70,"name":"乙"}]}`,
		},
		"a row by its place": {
			before:  `{"r":[{"n":7,"m":1}]}`,
			after:   `{"r":[{"n":70,"m":1}]}`,
			version: `{"r":[{"n":7}]}`,
			want:    `{"r":[{"n":70}]}`,
		},
		"a row that it lacks": {
			before:  `{"r":[{"name":"乙","n":7}]}`,
			after:   `{"r":[{"name":"乙","n":70}]}`,
			version: `{"r":[{"name":"甲","n":7}]}`,
			want:    `{"r":[{"n":7,"name":"甲"}]}`,
		},
		"a name in a list": {
			before:  `{"r":["甲","乙"]}`,
			after:   `{"r":["甲","己"]}`,
			version: `{"r":["乙"]}`,
			want:    `{"r":["己"]}`,
		},
		"a longer, other list": {
			before:  `{"r":["甲"]}`,
			after:   `{"r":["甲","乙"]}`,
			version: `{"r":["丙"]}`,
			want:    `{"r":["丙"]}`,
		},
		"empty is like missing": {
			before:  `{"a":"","b":1}`,
			after:   `{"b":2}`,
			version: `{"a":"x","b":1}`,
			want:    `{"a":"x","b":2}`,
		},
	} {
		require.Equal(t, c.want, string(patchOf(c.before, c.after).Merge([]byte(c.version))), name)
	}
}

func TestPatch_OverwriteReplacesOnlyWhatThePatchChanges(t *testing.T) {
	t.Parallel()
	got := patchOf(`{"a":1,"b":2}`, `{"a":7,"b":2}`).Overwrite([]byte(`{"a":3,"b":4,"c":5}`))
	require.JSONEq(t, `{"a":7,"b":4,"c":5}`, string(got))
}

func TestPatch_Edits(t *testing.T) {
	t.Parallel()
	p := patchOf(`{"same":0,"l":["甲"],"r":[{"name":"甲","n":1},{"name":"乙","n":7}]}`,
		`{"l":["甲","乙"],"r":[{"name":"甲","n":1},{"name":"乙","n":70}]}`)
	require.Equal(t, []string{"l", "r"}, p.Members())
	edits := p.Edits()
	require.Equal(t, []string{"l", "r.1.n"}, slicex.Map(edits, func(e Edit) string {
		return strings.Join(e.Path, ".")
	}))
	require.True(t, edits[1].AppliesTo([]byte(`{"r":[{"name":"乙","n":7}]}`)))
	require.False(t, edits[1].AppliesTo([]byte(`{"r":[{"name":"乙","n":8}]}`)))
	require.False(t, edits[1].AppliesTo([]byte(`{}`)))
}

// FuzzPatch: a patch turns its own object into the other, changes only its members in any version, and has an
// edit in each of them.
func FuzzPatch(f *testing.F) {
	f.Add(`{"a":1,"r":[{"name":"甲","n":1}]}`, `{"a":2,"r":[{"name":"甲","n":2}]}`,
		`{"r":[{"name":"乙"},{"name":"甲","n":1}],"z":1}`)
	f.Add(`{"a":{"b":[1,2]}}`, `{"a":[{"b":1}]}`, `{"a":"text"}`)
	f.Add(`{"a":[1,[2]]}`, `{"a":[{"b":1},null]}`, `{"a":[[],1,[2]]}`)
	f.Add(`{"a":[1]}`, `{"a":{"0":1}}`, `{"a":[1]}`)
	f.Add(`{"a":1}`, `{}`, `{}`)

	f.Fuzz(func(t *testing.T, before, after, version string) {
		for _, text := range []string{before, after, version} {
			if !json.Valid([]byte(text)) || AsObject(Decode([]byte(text))) == nil {
				t.Skip()
			}
		}
		p := patchOf(before, after)
		require.True(t, IsSameJSON([]byte(after), p.Merge([]byte(before))))
		for _, merged := range []json.RawMessage{p.Merge([]byte(version)), p.Overwrite([]byte(version))} {
			require.Subset(t, p.Members(), NewPatch([]byte(version), merged).Members())
		}
		for _, e := range p.Edits() {
			require.Contains(t, p.Members(), e.Field())
			e.AppliesTo([]byte(version))
		}
		require.Equal(t, len(p.Members()) == 0, len(p.Edits()) == 0)
	})
}
