package filestore

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"time"

	"filippo.io/age"
	"gocloud.dev/blob"
	"gocloud.dev/gcerrors"

	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure"
)

// The refusals of a file that is there and cannot be opened.
var (
	ErrChanged = procedure.Errorf(procedure.Conflict, "file.changed",
		"该文件在提交后被改动，无法使用。请联系系统管理员从备份恢复。")
	ErrKeyLost = procedure.Errorf(procedure.Conflict, "file.key_lost",
		"加密该文件的密钥已丢失，文件无法打开。如仍需使用，请重新上传原件。")
)

// Blobs keeps contents in a bucket, each as an age file whose name is the SHA-256 of the clear content. It also reads
// the clear files of earlier releases.
type Blobs struct {
	Bucket  *blob.Bucket
	Secrets keyring.Secrets
}

// Put encrypts and stores a file's content.
func (b Blobs) Put(ctx context.Context, name string, content []byte) error {
	encrypted, err := b.Encrypt(name, content)
	if err != nil {
		return err
	}
	return Write(ctx, b.Bucket, name, encrypted)
}

// Encrypt returns a file's content as Put stores it.
func (b Blobs) Encrypt(name string, content []byte) ([]byte, error) {
	encrypted := bytes.NewBuffer(make([]byte, 0, headSize+len(content)+len(content)/1024))
	w, err := age.Encrypt(encrypted, fileLock{name, b.Secrets.Keys})
	if err != nil {
		return nil, err
	}
	if _, err := w.Write(content); err != nil {
		return nil, err
	}

	err = w.Close()
	return encrypted.Bytes(), err
}

// Delete removes a file. A missing file is not an error.
func (b Blobs) Delete(ctx context.Context, name string) error {
	if err := b.Bucket.Delete(ctx, name); gcerrors.Code(err) != gcerrors.NotFound {
		return err
	}
	return nil
}

// Open returns a file's content as a stream, which checks each 64 KiB before it passes them on. Open itself returns
// ErrKeyLost, or ErrChanged for damage at the beginning; later damage fails the read. ctx limits only the opening,
// since a download may outlast the deadline of its request.
func (b Blobs) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	reading, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	defer context.AfterFunc(ctx, func() { cancel(nil) })()

	stored, err := b.Bucket.NewReader(reading, name, nil)
	if err != nil {
		cancel(nil)
		return nil, cmp.Or(ctx.Err(), err)
	}

	file := &openFile{stored: &watchedReader{ReadCloser: stored}, cancel: cancel}
	if file.clear, err = b.decrypt(name, bufio.NewReader(file.stored)); err != nil {
		return nil, errors.Join(cmp.Or(ctx.Err(), file.explain(err)), file.Close())
	}
	return file, nil
}

// OpenWhole is Open for a download, which cannot be refused once it has begun: it first reads the file to its end,
// without keeping it.
func (b Blobs) OpenWhole(ctx context.Context, name string) (io.ReadCloser, error) {
	if err := b.Verify(ctx, name); err != nil {
		return nil, err
	}
	return b.Open(ctx, name)
}

// Verify reads a whole file, and returns the error that a download would end with.
func (b Blobs) Verify(ctx context.Context, name string) error {
	file, err := b.Open(ctx, name)
	if err != nil {
		return err
	}
	defer file.Close()

	for err == nil {
		_, err = io.CopyN(io.Discard, file, 1<<20)
		err = cmp.Or(err, ctx.Err())
	}
	if err == io.EOF { //nolint:errorlint // only the bare EOF is the end of the content
		return nil
	}
	return err
}

// decrypt returns the clear content of a stored file. A file counts as encrypted only if a key opens its header for
// this name, and as clear only if its hash is the name. So an age file that a user has uploaded is a content like any.
func (b Blobs) decrypt(name string, stored *bufio.Reader) (io.Reader, error) {
	lock := fileLock{name, b.Secrets.Keys}
	head, _ := stored.Peek(headSize) // a failure of the store comes again with the next read
	locked := lock.tryHeader(head)
	if locked == nil {
		decrypted, err := age.Decrypt(stored, lock)
		if err != nil {
			return nil, err
		}
		content := bufio.NewReader(decrypted)
		if _, err := content.Peek(1); err != nil && !errors.Is(err, io.EOF) {
			return nil, err
		}
		return content, nil
	}

	content, err := io.ReadAll(stored)
	switch {
	case err != nil:
		return nil, err
	case IsClear(name, content):
		return bytes.NewReader(content), nil
	case errors.As(locked, new(*age.NoIdentityMatchError)) && !b.Secrets.IsComplete:
		return nil, ErrKeyLost
	}
	return nil, ErrChanged
}

// IsClear reports whether stored is the unencrypted content of the file name.
func IsClear(name string, stored []byte) bool {
	sum := sha256.Sum256(stored)
	return hex.EncodeToString(sum[:]) == name
}

// IsContentName reports whether name is a SHA-256 in hex, like the name of a stored file and unlike temporary or
// attribute files.
func IsContentName(name string) bool {
	sum, err := hex.DecodeString(name)
	return err == nil && len(sum) == sha256.Size
}

// readLimit is how long one read of an open file waits for the store.
const readLimit = time.Minute

// openFile is the clear content of a stored file.
type openFile struct {
	stored *watchedReader
	clear  io.Reader
	cancel context.CancelCauseFunc // ends the request to the store
}

func (f *openFile) Close() error {
	defer f.cancel(nil)
	return f.stored.Close()
}

func (f *openFile) Read(p []byte) (int, error) {
	defer time.AfterFunc(readLimit, func() { f.cancel(context.DeadlineExceeded) }).Stop()

	n, err := f.clear.Read(p)
	if err != nil && err != io.EOF { //nolint:errorlint // only the bare EOF is the end of the content
		err = f.explain(err)
	}
	return n, err
}

// explain returns the cause of an error in decrypting: the store's own failure, a lost key, or else a changed file.
func (f *openFile) explain(err error) error {
	switch {
	case f.stored.failure != nil:
		return f.stored.failure
	case errors.Is(err, ErrKeyLost):
		return ErrKeyLost
	}
	return ErrChanged
}

// watchedReader remembers the first failure of a reader, and repeats it.
type watchedReader struct {
	io.ReadCloser
	failure error
}

func (r *watchedReader) Read(p []byte) (int, error) {
	if r.failure != nil {
		return 0, r.failure
	}
	n, err := r.ReadCloser.Read(p)
	if err != io.EOF { //nolint:errorlint // a connection that breaks off gives a wrapped EOF
		r.failure = err
	}
	return n, err
}

const (
	filesPurpose = "gongzhi files 1"
	stanzaType   = "gongzhi"
	headSize     = 512 // more than the header that a fileLock makes
)

// fileLock is the age recipient and identity of one stored file. It ties the file to its name, so that one file cannot
// be put in the place of another. Unlike with a public key, only a holder of the secret can make a file that opens.
type fileLock struct {
	name    string
	secrets []seal.Key // the first encrypts; all decrypt
}

// Wrap implements age.Recipient.
func (l fileLock) Wrap(fileKey []byte) ([]*age.Stanza, error) {
	body := l.secrets[0].For(filesPurpose).Lock().Seal(l.name, fileKey)
	return []*age.Stanza{{Type: stanzaType, Body: body}}, nil
}

// Unwrap implements age.Identity.
func (l fileLock) Unwrap(stanzas []*age.Stanza) ([]byte, error) {
	if len(stanzas) != 1 || stanzas[0].Type != stanzaType {
		return nil, errors.New("another program has encrypted the file")
	}
	for _, secret := range l.secrets {
		if fileKey, ok := secret.For(filesPurpose).Lock().Open(l.name, stanzas[0].Body); ok {
			return fileKey, nil
		}
	}
	return nil, age.ErrIncorrectIdentity
}

// tryHeader returns nil if head, the first headSize bytes of a file, begin with a header that the lock opens.
func (l fileLock) tryHeader(head []byte) error {
	_, err := age.DecryptHeader(head, l)
	return err
}
