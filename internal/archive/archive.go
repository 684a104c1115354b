// Package archive implements the export format of a case (gongzhi.case/1): a zip file of texts and attachments under
// one redactable signature. Anybody can verify it, and can redact words and remove attachments without a key; the
// signature stays valid for the rest.
package archive

import (
	"archive/zip"
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/mod/sumdb/note"
)

// The names in an archive.
const (
	Format  = "gongzhi.case/1"
	KeyName = "gongzhi/archive"
	Papers  = "材料/"      // a folder; all beside it are texts
	People  = "人员.txt"   // names and logins of those who have acted, one a line
	Private = "保密栏目.txt" // names of the form's private fields, one a line; absent if it has none

	proofFile = "证明.json"
)

// MaxBytes limits the total size of the files, because an archive is verified in memory. A text costs three hashes
// per character.
const (
	MaxBytes = 256 << 20
	maxText  = 32 << 20
)

// ErrTooLarge is returned when a size limit is exceeded.
var ErrTooLarge = fmt.Errorf("档案至多 %d MB，其中的文字每份至多 %d MB", MaxBytes>>20, maxText>>20)

// Archive is an archive with a valid signature.
type Archive struct {
	About string            // which case, and when it was made: signed, and never blacked out
	Files map[string][]byte // those that are still there
	proof proof
}

type proof struct {
	Key   string          `json:"key"`
	Note  string          `json:"note"` // signed: the format, About, and a line for each file
	Files map[string]node `json:"files"`
}

// Key returns the signer's public key.
func (a *Archive) Key() string { return a.proof.Key }

// TakenOut returns the names of the removed attachments.
func (a *Archive) TakenOut() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(a.proof.Files)), func(name string) bool { _, there := a.Files[name]; return there })
}

func isAttachment(name string) bool { return strings.HasPrefix(name, Papers) }

// Sign creates a signed archive. key is the signer's public key.
func Sign(about string, files map[string][]byte, signer note.Signer, key string) (*Archive, error) {
	a := &Archive{About: about, Files: files, proof: proof{Key: key, Files: map[string]node{}}}
	text, size := Format+"\n"+about+"\n", 0
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if size += len(files[name]); size > MaxBytes {
			return nil, ErrTooLarge
		}
		seed := make([]byte, sha256.Size)
		_, _ = rand.Read(seed) // never fails
		a.proof.Files[name] = node{Seed: seed}
		line, err := a.line(name)
		if err != nil {
			return nil, err
		}
		text += line + "\n"
	}
	signed, err := note.Sign(&note.Note{Text: text}, signer)
	a.proof.Note = string(signed)
	return a, err
}

// line is what is signed of a file: its hash, how many letters it has if it is a text, and its name.
func (a *Archive) line(name string) (_ string, err error) {
	n := a.proof.Files[name]
	content, there := a.Files[name]
	var root []byte
	var text []rune
	switch {
	case isAttachment(name) && there && n.open():
		root = sum(ofAttachment, n.Seed, content)
	case isAttachment(name) && !there && n.black():
		root = n.Hash
	case isAttachment(name) || !there || !utf8.Valid(content):
		err = errProof
	case len(content) > 3*maxText || utf8.RuneCount(content) > maxText: // a black letter has three bytes
		err = ErrTooLarge
	default:
		text = bytes.Runes(content)
		root, err = n.root(text)
	}
	return fmt.Sprintf("%x %d %s", root, len(text), name), err
}

// Zip encodes the archive as a zip file.
func (a *Archive) Zip() ([]byte, error) {
	files, out := maps.Clone(a.Files), &bytes.Buffer{}
	var err error
	if files[proofFile], err = json.Marshal(a.proof); err != nil {
		return nil, err
	}
	z := zip.NewWriter(out)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		w, err := z.Create(name)
		if err == nil {
			_, err = w.Write(files[name])
		}
		if err != nil {
			return nil, err
		}
	}
	err = z.Close()
	return out.Bytes(), err
}

// Open reads and verifies an archive. With an empty key it uses the archive's own, which does not prove who made it.
func Open(file []byte, key string) (*Archive, error) {
	files, err := unzip(file)
	if err != nil {
		return nil, fmt.Errorf("不是完整的档案：%w", err)
	}
	return check(files, key)
}

func check(files map[string][]byte, key string) (*Archive, error) {
	a := &Archive{Files: files}
	if json.Unmarshal(files[proofFile], &a.proof) != nil {
		return nil, errors.New("不是完整的档案：读不出 " + proofFile)
	}
	delete(files, proofFile)
	verifier, err := note.NewVerifier(a.Key())
	if err != nil || key != "" && key != a.Key() {
		return nil, errors.New("档案不是用这个公钥签名的")
	}
	signed, err := note.Open([]byte(a.proof.Note), note.VerifierList(verifier))
	if err != nil {
		return nil, errors.New("签名不对：证明被改动过")
	}
	lines := strings.Split(strings.TrimSuffix(signed.Text, "\n"), "\n")
	if lines[0] != Format || len(lines) != 2+len(a.proof.Files) {
		return nil, errors.New("证明不全，或者不是 " + Format + " 格式")
	}
	a.About = lines[1]
	var wrong []error
	for i, name := range slices.Sorted(maps.Keys(a.proof.Files)) {
		if line, err := a.line(name); err != nil || line != lines[2+i] {
			wrong = append(wrong, fmt.Errorf("%q 缺少或者被改动过", name))
		}
	}
	for name := range files {
		if _, known := a.proof.Files[name]; !known {
			wrong = append(wrong, fmt.Errorf("%q 是后来加进去的", name))
		}
	}
	if wrong != nil {
		return nil, errors.Join(wrong...)
	}
	return a, nil
}

func unzip(file []byte) (map[string][]byte, error) {
	z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, err
	}
	files, left := map[string][]byte{}, uint64(2*MaxBytes) // blacking out makes texts and proof longer
	for _, f := range z.File {
		if _, twice := files[f.Name]; twice {
			return nil, fmt.Errorf("%q 有两份", f.Name)
		}
		if f.UncompressedSize64 > left { // the reader gives no more than is declared
			return nil, ErrTooLarge
		}
		if left -= f.UncompressedSize64; strings.HasSuffix(f.Name, "/") {
			continue
		}
		r, err := f.Open()
		if err != nil {
			return nil, err
		}
		if files[f.Name], err = io.ReadAll(r); err != nil {
			return nil, err
		}
	}
	return files, nil
}
