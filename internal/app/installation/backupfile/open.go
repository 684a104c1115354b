package backupfile

import (
	"archive/zip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"filippo.io/age"
)

const (
	ageHeader   = "age-encryption.org/"
	maxManifest = 1 << 30 // some five million files
)

// ErrLocked says that a backup is encrypted, and that the passphrase is missing or wrong.
var ErrLocked = errors.New("已加密")

// Archive is an open backup, all of whose members have been read once.
type Archive struct {
	Manifest *Manifest // nil in a backup of an earlier release
	members  []*zip.File
	file     *os.File
}

// Open opens a backup and compares every member with its checksum and with the manifest. The passphrase is used if the
// file is encrypted.
func Open(ctx context.Context, name, passphrase string) (*Archive, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, fmt.Errorf("%s 无法打开：%w", name, err)
	}
	info, err := f.Stat()
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s %w", name, err), f.Close())
	}
	a, err := readArchive(ctx, f, info.Size(), passphrase)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s %w", name, err), f.Close())
	}
	a.file = f
	return a, nil
}

// readArchive decrypts a backup if necessary, reads its manifest and verifies every member. It refuses a newer format.
func readArchive(ctx context.Context, file io.ReaderAt, size int64, passphrase string) (*Archive, error) {
	file, size, err := decrypt(file, size, passphrase)
	if err != nil {
		return nil, err
	}

	z, err := zip.NewReader(file, size)
	if err != nil {
		return nil, fmt.Errorf("不是完整的备份：%w", err)
	}

	a := &Archive{}
	for _, f := range z.File {
		switch {
		case strings.HasSuffix(f.Name, "/"): // a folder, after repacking by hand
		case !fs.ValidPath(f.Name):
			return nil, fmt.Errorf("不是本系统的备份：其中含有 %q", f.Name)
		case f.Name != manifestName:
			a.members = append(a.members, f)
		default:
			a.Manifest = new(Manifest)
			if err := readMember(ctx, f, func(r io.Reader) error { return decodeManifest(r, a.Manifest) }); err != nil {
				return nil, fmt.Errorf("已损坏：%w", err)
			}
			if a.Manifest.Format > format {
				return nil, fmt.Errorf("由较新版本的程序（%s）生成，请使用该版本恢复", a.Manifest.Version)
			}
		}
	}

	if err := a.verify(ctx); err != nil {
		if ctx.Err() != nil {
			return nil, fmt.Errorf("读取未完成：%w", ctx.Err())
		}
		return nil, fmt.Errorf("已损坏：%w", err)
	}

	return a, nil
}

func decodeManifest(r io.Reader, m *Manifest) error {
	text, err := io.ReadAll(io.LimitReader(r, maxManifest)) // to its end, where the checksum is compared
	if err != nil {
		return err
	}
	return json.Unmarshal(text, m)
}

// decrypt returns a reader of a file's plain content, and its size. A file that is not encrypted is returned as it is.
func decrypt(file io.ReaderAt, size int64, passphrase string) (io.ReaderAt, int64, error) {
	start := make([]byte, len(ageHeader))
	if n, _ := file.ReadAt(start, 0); string(start[:n]) != ageHeader {
		return file, size, nil
	}
	if passphrase == "" {
		return nil, 0, fmt.Errorf("%w，请通过 GONGZHI_BACKUP_PASSPHRASE_FILE 提供口令", ErrLocked)
	}

	identity, err := age.NewScryptIdentity(passphrase)
	if err != nil {
		return nil, 0, err
	}

	plain, size, err := age.DecryptReaderAt(file, size, identity)
	switch {
	case errors.As(err, new(*age.NoIdentityMatchError)):
		return nil, 0, fmt.Errorf("%w，无法解密：GONGZHI_BACKUP_PASSPHRASE 不是备份时的口令", ErrLocked)
	case err != nil:
		return nil, 0, fmt.Errorf("不是完整的备份：%w", err)
	}

	return plain, size, nil
}

// verify reads every member, and returns an error if one is damaged, duplicated, missing or different
// from the manifest.
func (a *Archive) verify(ctx context.Context) error {
	seen := map[string]bool{}
	err := a.Each(ctx, func(name string, content io.Reader) error {
		got, err := measureMember(func(sum io.Writer) error { _, err := io.Copy(sum, content); return err })
		if err != nil {
			return err
		}
		if seen[name] {
			return errors.New("重复出现")
		}
		seen[name] = true
		if a.Manifest != nil && a.Manifest.Members[name] != got {
			return errors.New("与清单不符")
		}
		return nil
	})
	if err != nil || a.Manifest == nil {
		return err
	}

	for _, name := range slices.Sorted(maps.Keys(a.Manifest.Members)) {
		if !seen[name] {
			return fmt.Errorf("缺少清单上的 %s", name)
		}
	}

	return nil
}

// Has reports whether the backup contains a file of that name. The manifest does not count.
func (a *Archive) Has(name string) bool {
	return slices.ContainsFunc(a.members, func(f *zip.File) bool { return f.Name == name })
}

// Each calls f for every member but the manifest, in the order in which they were added.
func (a *Archive) Each(ctx context.Context, f func(name string, content io.Reader) error) error {
	for _, member := range a.members {
		if err := readMember(ctx, member, func(r io.Reader) error { return f(member.Name, r) }); err != nil {
			return err
		}
	}
	return nil
}

func readMember(ctx context.Context, member *zip.File, f func(io.Reader) error) error {
	r, err := member.Open()
	if err == nil {
		err = errors.Join(f(cancellableReader{ctx, r}), r.Close())
	}
	if err != nil {
		return fmt.Errorf("%s：%w", member.Name, err)
	}
	return nil
}

// Close closes the file.
func (a *Archive) Close() error { return a.file.Close() }
