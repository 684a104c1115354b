package rest

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"
)

func chinese(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool { return r >= 0x4e00 && r <= 0x9fff })
}

// FuzzStrict holds the strict reader against encoding/json: what it takes has one canonical form without CR, and it
// takes nothing that encoding/json refuses.
func FuzzStrict(f *testing.F) {
	for _, s := range []string{
		`{"a":1,"b":[true,null,"x\n"],"c":{"d":1.5e3}}`,
		`{"a":1,"a":2}`,
		`"\ud800"`,
		`[[[`,
		"\xff",
		`{"Title":1}`,
		`1 2`,
		`"\u202e"`,
		`{"kind":"x","title":"y","form":{}}`,
		`{"kind":"\u200b","title":"\ufeffy","form":{"file":["a\r\nb\r"]}}`,
		`{"add[":{"":"\u0000"}}`,
	} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		tree, err := new(parser).parse(data)
		if err != nil {
			if e, ok := parseStrictError(err.Error()); !ok || !chinese(describeError("", e)) {
				t.Fatalf("refused without words: %v", err)
			}
			return
		}

		if !utf8.Valid(data) {
			t.Fatal("took broken UTF-8")
		}
		var plainly any
		if err := json.Unmarshal(data, &plainly); err != nil {
			t.Fatalf("encoding/json refuses it: %v", err)
		}

		ours, err := json.Marshal(tree)
		if err != nil {
			t.Fatal(err)
		}
		again, err := new(parser).parse(ours)
		if err != nil {
			t.Fatalf("its own canonical form is refused: %v", err)
		}

		twice, err := json.Marshal(again)
		if err != nil || string(twice) != string(ours) {
			t.Fatalf("not canonical: %s, %s", ours, twice)
		}
		if strings.Contains(strings.ReplaceAll(string(ours), `\\`, ""), `\r`) {
			t.Fatalf("kept a carriage return: %s", ours)
		}

		var in struct {
			Kind  string          `json:"kind"`
			Title string          `json:"title"`
			Form  json.RawMessage `json:"form"`
		}
		if err := strictFormat.Unmarshal(data, &in); err == nil {
			var names map[string]json.RawMessage
			if json.Unmarshal(data, &names) == nil {
				for name := range names {
					if name != "kind" && name != "title" && name != "form" {
						t.Fatalf("took the name %q", name)
					}
				}
			}
		}
	})
}
