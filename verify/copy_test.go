package verify

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
)

func replaced(from, to string) func(*testing.T, []byte) []byte {
	return func(_ *testing.T, b []byte) []byte { return bytes.ReplaceAll(b, []byte(from), []byte(to)) }
}

func in(e encoding.Encoding) func(*testing.T, []byte) []byte {
	return func(t *testing.T, b []byte) []byte {
		b, err := e.NewEncoder().Bytes(b)
		require.NoError(t, err)
		return b
	}
}

// copies are what editors make of a file that is opened and saved.
var copies = map[string]func(*testing.T, []byte) []byte{
	"Windows line ends":     replaced("\n", "\r\n"),
	"doubled line ends":     replaced("\n", "\r\r\n"),
	"old Mac line ends":     replaced("\n", "\r"),
	"an empty line between": replaced("\n", "\n\n"),
	"a mark":                func(_ *testing.T, b []byte) []byte { return append([]byte("\uFEFF"), b...) },
	"an empty last line":    func(_ *testing.T, b []byte) []byte { return append(bytes.Clone(b), "\n"...) },
	"blanks at the end":     func(_ *testing.T, b []byte) []byte { return append(bytes.Clone(b), "  \r\n\r\n"...) },
	"no last line end":      func(_ *testing.T, b []byte) []byte { return bytes.TrimSpace(b) },
	"GB18030":               in(simplifiedchinese.GB18030),
	"UTF-16":                in(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)),
	"UTF-16, big end first": in(unicode.UTF16(unicode.BigEndian, unicode.UseBOM)),
	"a mark and Windows line ends": func(_ *testing.T, b []byte) []byte {
		return append([]byte("\uFEFF"), bytes.ReplaceAll(b, []byte("\n"), []byte("\r\n"))...)
	},
}

// TestSavedCopies: what was only opened and saved is recounted, and the reader is told that the content is as it was.
// An alteration in such a copy is found as in any other.
func TestSavedCopies(t *testing.T) {
	t.Parallel()
	w := newWorld(t, tamper{})
	honest := check(t, w, Known{Key: w.key})
	altered := bytes.Replace(w.sealed, []byte("choice yes"), []byte("choice no"), 1)
	for name, save := range copies {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file := save(t, w.sealed)
			require.NotEqual(t, w.sealed, file)
			r, err := Known{Key: w.key}.Verify(bytes.NewReader(file))
			require.NoError(t, err)
			require.True(t, r.OK(), "%+v", r.Checks)
			require.Equal(t, []string{formatSeal}, ended(r, Warned))
			require.Equal(t, honest.Totals, r.Totals)
			for _, c := range r.Checks {
				if c.Code == formatSeal {
					require.Equal(t, "内容没有改动，换行或编码被编辑器改过", c.Detail)
				}
			}

			r, err = Known{Key: w.key}.Verify(bytes.NewReader(save(t, altered)))
			require.NoError(t, err)
			require.Equal(t, []string{formatSeal, pointRoot, resultLedger},
				intersect(ended(r, Failed), formatSeal, pointRoot, resultLedger))
		})
	}
}

// intersect keeps the codes that are wanted, in their order.
func intersect(codes []string, wanted ...string) []string {
	kept := []string{}
	for _, code := range codes {
		for _, w := range wanted {
			if code == w {
				kept = append(kept, code)
			}
		}
	}
	return kept
}

// TestSavedReceiptsAndCheckpoints: what a voter keeps stays good when it has been opened and saved, or
// copied from a page.
func TestSavedReceiptsAndCheckpoints(t *testing.T) {
	t.Parallel()
	w := newWorld(t, tamper{})
	p := w.prove(t, 5, w.points[len(w.points)-1])
	plain, err := checkProof(t, p, w.key)
	require.NoError(t, err)
	page, err := json.MarshalIndent(map[string]any{
		"receipt":  map[string]any{"choice": "no"},
		"proof":    p,
		"verifier": w.key,
		"note":     "是否同意改造",
	}, "", "  ")
	require.NoError(t, err)
	for name, save := range copies {
		r, err := VerifyReceipt(bytes.NewReader(save(t, page)), w.key)
		require.NoError(t, err, name)
		require.Equal(t, plain, r, "the file of the voting page proves what its proof says")
	}

	copied := "\uFEFF" + strings.ReplaceAll(strings.TrimSpace(w.points[1].Note), "\n", "\r\n")
	require.Empty(t,
		ended(check(t, w, Known{Key: w.key, Checkpoints: []string{copied, w.points[0].Note + "\n"}}), Failed))
	moved := strings.Replace(copied, "\r\n20\r\n", "\r\n21\r\n", 1)
	require.NotEqual(t, copied, moved)
	require.Equal(t, []string{pointPublished},
		ended(check(t, w, Known{Key: w.key, Checkpoints: []string{moved}}), Failed))
}

// FuzzVerify: no file, in whatever form, breaks the recount, and only the exported text passes.
func FuzzVerify(f *testing.F) {
	w := newWorld(f, tamper{})
	for _, seed := range [][]byte{
		w.sealed,
		bytes.ReplaceAll(w.sealed, []byte("\n"), []byte("\r\n")),
		append([]byte{0xFF, 0xFE}, "{\x00"...),
		{0xFE, 0xFF, '{'},
		[]byte("\r\r\n{}"),
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		r, err := Known{Key: w.key}.Verify(bytes.NewReader(file))
		if err != nil || !r.OK() {
			return
		}
		var text []byte
		for lines := newLineReader(bytes.NewReader(file)); ; {
			line, err := lines.next()
			if err != nil {
				break
			}
			text = append(text, line...)
		}
		require.Equal(t, string(w.sealed), string(text))
	})
}
