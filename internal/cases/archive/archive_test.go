package archive

import (
	"bytes"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/mod/sumdb/note"
	"pgregory.net/rapid"
)

func made(t require.TestingT, text string) *Archive {
	return madeOf(t, map[string][]byte{
		"a":          []byte(text),
		People:       []byte("孙一（区统计局）\n孙一鸣\n"),
		Papers + "1": {255},
		Papers + "2": {},
	})
}

func madeOf(t require.TestingT, files map[string][]byte) *Archive {
	private, public, err := note.GenerateKey(bytes.NewReader(make([]byte, 32)), KeyName)
	require.NoError(t, err)
	signer, err := note.NewSigner(private)
	require.NoError(t, err)
	attachments := map[string]Attachment{}
	for name, content := range files {
		if IsAttachment(name) {
			attachments[name] = attached(content)
			delete(files, name)
		}
	}
	a, err := Sign("XW-ZR-2026-014", files, attachments, signer, public)
	require.NoError(t, err)
	return a
}

func attached(content []byte) Attachment {
	return func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }
}

func zipped(t require.TestingT, a *Archive) []byte {
	var file bytes.Buffer
	require.NoError(t, a.WriteZip(&file))
	return file.Bytes()
}

func opened(file []byte, key string) (*Archive, error) {
	return Open(bytes.NewReader(file), int64(len(file)), key)
}

func sent(t require.TestingT, a *Archive) (*Archive, error) {
	return opened(zipped(t, a), a.Key())
}

func TestBlackOut(t *testing.T) {
	t.Parallel()
	a := made(t, `孙一鸣和孙一说，A\u0026B 不同意：\n138 0013 8000，99010119500101123X `+strings.Repeat("ab", 32))
	require.ErrorContains(t, a.BlackOut([]string{"王五"}, nil), "王五")
	require.ErrorContains(t, a.BlackOut(nil, []string{"3"}), "未找到 3")
	require.NoError(t, a.BlackOut([]string{" A&B"}, []string{Papers + "2"}))
	a, err := sent(t, a)
	require.NoError(t, err)
	require.Equal(t, `和说， 不同意：\n， `, strings.ReplaceAll(string(a.Texts["a"]), string(Black), ""))
	require.Equal(t, []string{Papers + "1"}, a.RemovedAttachments())
}

func TestBlackOutReachesALoginInTheIDOfACommand(t *testing.T) {
	t.Parallel()
	a := made(t, `{"command":"looked-tjj_sun","by":"孙一鸣和孙一"}`)
	require.NoError(t, a.BlackOut(nil, nil))
	require.Equal(t, `{"command":"","by":"和"}`, strings.ReplaceAll(string(a.Texts["a"]), string(Black), ""))
}

func TestBlackOutReachesTheBlocksOfANotice(t *testing.T) {
	t.Parallel()
	a := made(t, `{"note":"甲、乙\n住址：丙","names":["甲","乙"],"rows":[{"head":"住址","text":"丙"}],"by":"孙一鸣和孙一"}`)
	require.NoError(t, a.BlackOut([]string{"甲、乙", "住址：丙"}, nil))
	require.NotRegexp(t, "[甲乙丙]", string(a.Texts["a"]))
}

// However often it is blacked out it holds, no salt of a black letter is left, and no letter can be
// changed or written back.
func TestOnlyBlackingOutHolds(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		letter := rapid.RuneFrom([]rune("孙一不同意x😀"))
		a := made(t, rapid.StringOfN(letter, 1, 70, -1).Draw(t, "text"))
		for _, word := range rapid.SliceOfN(rapid.StringOfN(letter, 1, 2, -1), 0, 3).Draw(t, "words") {
			_ = a.BlackOut([]string{word}, nil) // it may stand nowhere
			require.NotContains(t, string(a.Texts["a"]), word)
			var err error
			a, err = sent(t, a)
			require.NoError(t, err)
		}

		text := bytes.Runes(a.Texts["a"])
		var walk func(n node, text []rune)
		walk = func(n node, text []rune) {
			require.False(t, n.Seed != nil && slices.Contains(text, Black))
			if n.Halves != nil {
				walk(n.Halves[0], text[:len(text)/2])
				walk(n.Halves[1], text[len(text)/2:])
			}
		}

		walk(a.proof.Files["a"], text)
		at := rapid.IntRange(0, len(text)-1).Draw(t, "at")
		other := rapid.SliceOfN(rapid.OneOf(letter, rapid.Just(Black)), 0, 2).
			Filter(func(r []rune) bool { return !slices.Equal(r, text[at:at+1]) }).Draw(t, "other")
		a.Texts["a"] = []byte(string(slices.Replace(text, at, at+1, other...)))
		_, err := sent(t, a)
		require.ErrorContains(t, err, "已被改动")
	})
}

func TestTampering(t *testing.T) {
	t.Parallel()
	for says, change := range map[string]func(*Archive){
		`1" 缺失`:     func(a *Archive) { delete(a.Attachments, Papers+"1") },
		`2" 缺失`:     func(a *Archive) { _ = a.BlackOut(nil, nil); a.Attachments[Papers+"2"] = attached([]byte("另一份")) },
		"已被改动":      func(a *Archive) { a.Attachments[Papers+"1"] = attached([]byte{0}) },
		"证明文件不完整":   func(a *Archive) { delete(a.Texts, "a"); delete(a.proof.Files, "a") },
		"签名后添加":     func(a *Archive) { a.Texts["b"] = nil },
		`3" 是签名后添加`: func(a *Archive) { a.Attachments[Papers+"3"] = attached(nil) },
		"签名无效":      func(a *Archive) { a.proof.Note = strings.Replace(a.proof.Note, "-014", "-015", 1) },
	} {
		a := made(t, "同意")
		change(a)
		_, err := sent(t, a)
		require.ErrorContains(t, err, says)
	}

	file := zipped(t, made(t, ""))
	_, err := opened(file, "another")
	require.ErrorContains(t, err, "公钥")
	_, err = opened(bytes.ReplaceAll(file, []byte(Papers+"2"), []byte(Papers+"1")), "")
	require.ErrorContains(t, err, "重复出现")
}

func FuzzProof(f *testing.F) {
	a := made(f, "孙一不同意")
	require.NoError(f, a.BlackOut(nil, nil))
	file := zipped(f, a)
	files, _, _ := unzip(bytes.NewReader(file), int64(len(file)))
	f.Add(files[proofFile], files["a"])
	f.Fuzz(func(t *testing.T, proof, text []byte) {
		files := maps.Clone(files)
		files[proofFile], files["a"] = proof, text
		if got, err := verifyFiles(files, nil, a.Key()); err == nil {
			require.Equal(t, "██不同意", string(text))
			require.NoError(t, got.BlackOut([]string{"同"}, nil))
		}
	})
}
