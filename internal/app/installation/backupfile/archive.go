// Package backupfile holds the backup file of both kinds of installation: a zip file with a manifest, encrypted with
// age if a passphrase is given. It also takes snapshots of SQLite files, looks for workflows in the engine's tables,
// and keeps a schedule.
package backupfile

import (
	"archive/zip"
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"filippo.io/age"

	"gongzhi/internal/platform/durable"
)

// Shape is the kind of installation that a backup is of.
type Shape string

// The shapes.
const (
	OneMachine Shape = "one-machine"
	Cluster    Shape = "cluster"
)

const (
	manifestName = "manifest.json"
	format       = 1
)

// The work factors of scrypt.
const (
	PassphraseCost = 18 // age's default: about a second and 256 MiB for each guess of what a person has chosen
	PhraseCost     = 10 // 1 MiB: the 100 random bits of a recovery phrase cannot be guessed at any speed
)

// Manifest describes a backup. It is the last member of the zip file.
type Manifest struct {
	Format     int       `json:"format"`
	Time       time.Time `json:"time"`    // the time of the snapshots
	Version    string    `json:"version"` // the version of the program that made the backup
	Schema     int64     `json:"schema"`  // the schema number of the record's database
	Shape      Shape     `json:"shape"`
	RecordOnly bool      `json:"record_only"`
	Counts     Counts    `json:"counts"`
	// Keys are the fingerprints that the database keeps, by the name of their setting.
	Keys    map[string]string `json:"keys"`
	Members map[string]Member `json:"members"`
}

// Counts are numbers of rows in the record.
type Counts struct {
	Cases       int64 `json:"cases"`
	OpenCases   int64 `json:"open_cases"`
	Events      int64 `json:"events"`
	Accounts    int64 `json:"accounts"`
	Attachments int64 `json:"attachments"`
}

// Member describes a file in a backup.
type Member struct {
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
}

// Writer adds members to a backup. Its user fills in the manifest, except for the members.
type Writer struct {
	Manifest Manifest
	zip      *zip.Writer
}

// Has reports whether a file of that name has been added to the backup.
func (w *Writer) Has(name string) bool {
	_, has := w.Manifest.Members[name]
	return has
}

// Add adds the file name to the backup, with the content that write produces, and notes its size and
// hash in the manifest.
func (w *Writer) Add(name string, write func(io.Writer) error) error {
	// Dumps and most attachments are compressed already.
	//gongzhi:wallclock it is the time of a file
	h := &zip.FileHeader{Name: name, Method: zip.Store, Modified: time.Now()}
	h.SetMode(0o600)
	to, err := w.zip.CreateHeader(h)
	if err != nil {
		return err
	}
	w.Manifest.Members[name], err = measureMember(func(sum io.Writer) error { return write(io.MultiWriter(to, sum)) })
	return err
}

// Copy adds the file name to the backup as Add does, with the content of r.
func (w *Writer) Copy(ctx context.Context, name string, r io.Reader) error {
	return w.Add(name, func(to io.Writer) error {
		_, err := io.Copy(to, cancellableReader{ctx, r})
		return err
	})
}

// Write creates the backup file to, readable only by its owner, with the members that fill adds. A passphrase encrypts
// it, with the work factor cost. Write refuses an existing file, and a .age name without a passphrase. The file gets
// its name only after it was read back and verified.
func Write(ctx context.Context, to, passphrase string, cost int, fill func(*Writer) error) (*Manifest, error) {
	if err := requireAbsent(to); err != nil {
		return nil, err
	}
	if passphrase == "" && strings.HasSuffix(to, ".age") {
		return nil, errors.New("文件名以 .age 结尾，但未设置 GONGZHI_BACKUP_PASSPHRASE，未执行备份")
	}

	scratch, err := NewScratch(filepath.Dir(to))
	if err != nil {
		return nil, err
	}
	defer scratch.Remove()

	name := filepath.Join(scratch.Dir, "backup")
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(writeArchive(f, passphrase, cost, fill), f.Sync(), f.Close()); err != nil {
		return nil, err
	}

	a, err := Open(ctx, name, passphrase)
	if err != nil {
		return nil, fmt.Errorf("无法读取已生成的文件：%w", err)
	}
	if err := errors.Join(a.Close(), requireAbsent(to)); err != nil {
		return nil, err
	}

	return a.Manifest, durable.Rename(name, to)
}

func requireAbsent(name string) error {
	if _, err := os.Lstat(name); err == nil {
		return fmt.Errorf("%s 已存在，未覆盖", name)
	}
	return nil
}

// writeArchive writes a zip file of the members that fill adds, followed by the manifest. With a passphrase it encrypts
// the file; cost is the scrypt work factor.
func writeArchive(file io.Writer, passphrase string, cost int, fill func(*Writer) error) error {
	buffered := bufio.NewWriterSize(file, 1<<20)
	to, finish := io.Writer(buffered), func() error { return nil }
	if passphrase != "" {
		recipient, err := age.NewScryptRecipient(passphrase)
		if err != nil {
			return err
		}
		recipient.SetWorkFactor(cost)
		encrypting, err := age.Encrypt(buffered, recipient)
		if err != nil {
			return err
		}
		to, finish = encrypting, encrypting.Close
	}

	w := &Writer{Manifest: Manifest{Format: format, Members: map[string]Member{}}, zip: zip.NewWriter(to)}
	if err := fill(w); err != nil {
		return err
	}
	text, err := json.MarshalIndent(w.Manifest, "", " ")
	if err != nil {
		return err
	}

	err = w.Add(manifestName, func(to io.Writer) error { _, err := to.Write(append(text, '\n')); return err })
	if err != nil {
		return err
	}
	for _, step := range []func() error{w.zip.Close, finish, buffered.Flush} {
		if err := step(); err != nil {
			return err
		}
	}

	return nil
}

// measureMember calls write and returns the size and SHA-256 of the bytes that it wrote.
func measureMember(write func(io.Writer) error) (Member, error) {
	sum, size := sha256.New(), byteCounter(0)
	err := write(io.MultiWriter(sum, &size))
	return Member{Size: int64(size), SHA256: hex.EncodeToString(sum.Sum(nil))}, err
}

type byteCounter int64

func (c *byteCounter) Write(p []byte) (int, error) {
	*c += byteCounter(len(p))
	return len(p), nil
}

type cancellableReader struct {
	ctx context.Context
	io.Reader
}

func (c cancellableReader) Read(p []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.Reader.Read(p)
}
