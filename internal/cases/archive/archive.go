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
	Papers  = "材料/"      // the folder of the attachments; every file outside it is a text
	People  = "人员.txt"   // names and logins of those who have acted, one a line
	Private = "保密栏目.txt" // names of the form's private fields, one a line; absent if it has none
	// Sensitive has the names of those whom the case concerns or a roll lists, and the lines of private opinions, for
	// BlackOut. It is absent if there are none and the form has no private fields.
	Sensitive = "保密内容.txt"
	// PrivatePapers is a zip file of the private attachments. The proof lists every file, so it is there whenever the
	// form has private fields, even if it is empty.
	PrivatePapers = Papers + "保密附件.zip"

	proofFile = "证明.json"
)

// MaxBytes limits the total size of the files. Texts are held in memory, and cost three hashes per character.
const (
	MaxBytes = 256 << 20
	maxText  = 32 << 20
)

// ErrTooLarge is returned when a size limit is exceeded.
var ErrTooLarge = fmt.Errorf("档案至多 %d MB，其中的文字每份至多 %d MB", MaxBytes>>20, maxText>>20)

// Archive is an archive with a valid signature.
type Archive struct {
	About       string                // which case, and when it was made: signed, and never blacked out
	Texts       map[string][]byte     // by name
	Attachments map[string]Attachment // the attachments not yet removed, by name; names begin with Papers
	proof       proof
}

// Attachment opens an attachment for reading. It may be called several times, and must return the same content.
type Attachment func() (io.ReadCloser, error)

func (open Attachment) copyTo(w io.Writer) (int64, error) {
	r, err := open()
	if err != nil {
		return 0, err
	}
	n, err := io.Copy(w, r)
	return n, errors.Join(err, r.Close())
}

// hash reads the attachment, and returns its SHA-256 hash, salted with seed, and its size in bytes.
func (open Attachment) hash(seed []byte) ([]byte, int64, error) {
	h := sha256.New()
	h.Write(append([]byte{ofAttachment}, seed...))
	size, err := open.copyTo(h)
	return h.Sum(nil), size, err
}

// names returns the sorted names of the texts and of the attachments that have not been removed.
func (a *Archive) names() []string {
	return slices.Sorted(slices.Values(slices.AppendSeq(slices.Collect(maps.Keys(a.Texts)), maps.Keys(a.Attachments))))
}

type proof struct {
	Key   string          `json:"key"`
	Note  string          `json:"note"` // signed: the format, About, and a line for each file
	Files map[string]node `json:"files"`
}

// Key returns the signer's public key.
func (a *Archive) Key() string { return a.proof.Key }

// RemovedAttachments returns the names of the removed attachments.
func (a *Archive) RemovedAttachments() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(a.proof.Files)), func(name string) bool {
		return !IsAttachment(name) || a.Attachments[name] != nil
	})
}

// IsAttachment reports whether a file name is that of an attachment rather than a text.
func IsAttachment(name string) bool { return strings.HasPrefix(name, Papers) }

// Sign returns a signed archive of the files, or ErrTooLarge. about is one line that names the case; key is
// signer's public key.
func Sign(
	about string, texts map[string][]byte, attachments map[string]Attachment, signer note.Signer, key string,
) (*Archive, error) {
	a := &Archive{
		About:       about,
		Texts:       map[string][]byte{},
		Attachments: attachments,
		proof:       proof{Key: key, Files: map[string]node{}},
	}
	maps.Copy(a.Texts, texts)
	a.padTexts()

	text, total := Format+"\n"+about+"\n", int64(0)
	for _, name := range a.names() {
		seed := make([]byte, sha256.Size)
		_, _ = rand.Read(seed) // never fails
		a.proof.Files[name] = node{Seed: seed}
		line, size, err := a.signedLine(name)
		if err != nil {
			return nil, err
		}
		total += size
		if total > MaxBytes {
			return nil, ErrTooLarge
		}
		text += line + "\n"
	}

	signed, err := note.Sign(&note.Note{Text: text}, signer)
	a.proof.Note = string(signed)
	return a, err
}

// signedLine returns a file's line in the signed note (hash, number of characters of a text, name), and the
// file's size in bytes.
func (a *Archive) signedLine(name string) (_ string, size int64, err error) {
	n, attachment := a.proof.Files[name], a.Attachments[name]
	content, there := a.Texts[name]
	var root []byte
	var text []rune
	switch {
	case IsAttachment(name) && attachment != nil && n.isUnredacted():
		root, size, err = attachment.hash(n.Seed)
	case IsAttachment(name) && attachment == nil && n.isFullyRedacted():
		root = n.Hash
	case IsAttachment(name) || !there || !utf8.Valid(content):
		err = errProof
	case len(content) > 3*maxText || utf8.RuneCount(content) > maxText: // a black letter has three bytes
		err = ErrTooLarge
	default:
		text, size = bytes.Runes(content), int64(len(content))
		root, err = n.rootHash(text)
	}

	return fmt.Sprintf("%x %d %s", root, len(text), name), size, err
}

// WriteZip writes the archive as a zip file, an attachment at a time.
func (a *Archive) WriteZip(out io.Writer) error {
	proof, err := json.Marshal(a.proof)
	if err != nil {
		return err
	}

	z := zip.NewWriter(out)
	for _, name := range append(a.names(), proofFile) {
		w, err := z.Create(name)
		switch {
		case err != nil:
		case name == proofFile:
			_, err = w.Write(proof)
		case IsAttachment(name):
			_, err = a.Attachments[name].copyTo(w)
		default:
			_, err = w.Write(a.Texts[name])
		}
		if err != nil {
			return err
		}
	}

	return z.Close()
}

// Open reads an archive and verifies it against the public key. An empty key accepts the archive's own, which does not
// prove who made it. Attachments are read from file on demand, so file must stay open.
func Open(file io.ReaderAt, size int64, key string) (*Archive, error) {
	texts, attachments, err := unzip(file, size)
	if err != nil {
		return nil, fmt.Errorf("不是完整的档案：%w", err)
	}
	return verifyFiles(texts, attachments, key)
}

// verifyFiles returns the archive if key's signature holds and no file is missing, changed or added. It deletes
// proofFile from files.
func verifyFiles(files map[string][]byte, attachments map[string]Attachment, key string) (*Archive, error) {
	a := &Archive{Texts: files, Attachments: attachments}
	if json.Unmarshal(files[proofFile], &a.proof) != nil {
		return nil, errors.New("不是完整的档案：无法读取 " + proofFile)
	}

	delete(files, proofFile)
	verifier, err := note.NewVerifier(a.Key())
	if err != nil || (key != "" && key != a.Key()) {
		return nil, errors.New("档案不是用这个公钥签名的")
	}

	signed, err := note.Open([]byte(a.proof.Note), note.VerifierList(verifier))
	if err != nil {
		return nil, errors.New("签名无效：档案的证明文件已被改动")
	}
	lines := strings.Split(strings.TrimSuffix(signed.Text, "\n"), "\n")
	if lines[0] != Format || len(lines) != 2+len(a.proof.Files) {
		return nil, errors.New("档案的证明文件不完整，或不是 " + Format + " 格式")
	}

	a.About = lines[1]
	var wrong []error
	for i, name := range slices.Sorted(maps.Keys(a.proof.Files)) {
		if line, _, err := a.signedLine(name); err != nil || line != lines[2+i] {
			wrong = append(wrong, fmt.Errorf("%q 缺失或已被改动", name))
		}
	}

	for _, name := range a.names() {
		if _, known := a.proof.Files[name]; !known {
			wrong = append(wrong, fmt.Errorf("%q 是签名后添加的文件", name))
		}
	}

	if wrong != nil {
		return nil, errors.Join(wrong...)
	}
	return a, nil
}

// unzip reads the texts of a zip file and returns openers for its attachments. It refuses duplicate names and
// oversized content.
func unzip(file io.ReaderAt, size int64) (texts map[string][]byte, attachments map[string]Attachment, err error) {
	z, err := zip.NewReader(file, size)
	if err != nil {
		return nil, nil, err
	}

	texts, attachments = map[string][]byte{}, map[string]Attachment{}
	left := uint64(2 * MaxBytes) // blacking out makes texts and proof longer
	for _, f := range z.File {
		if _, twice := texts[f.Name]; twice || attachments[f.Name] != nil {
			return nil, nil, fmt.Errorf("%q 重复出现", f.Name)
		}
		if f.UncompressedSize64 > left { // the reader gives no more than is declared
			return nil, nil, ErrTooLarge
		}

		left -= f.UncompressedSize64
		switch {
		case strings.HasSuffix(f.Name, "/"):
		case IsAttachment(f.Name):
			attachments[f.Name] = f.Open
		default:
			var text bytes.Buffer
			if _, err := Attachment(f.Open).copyTo(&text); err != nil {
				return nil, nil, err
			}
			texts[f.Name] = text.Bytes()
		}
	}

	return texts, attachments, nil
}
