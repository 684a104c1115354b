package app

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"gongzhi/internal/seal"
)

// ballotSetting keeps the public half of the votes' secret, by which another secret is noticed: with it every personal code that was
// handed out would be dead, and no checkpoint would fit the ones before.
const ballotSetting = "ballot.key"

// secrets is what the votes' secret is checked against.
type secrets interface {
	fingerprints
	SaveSetting(ctx context.Context, name, value string) error
	// HasSealed tells whether the database has what only its own secret opens.
	HasSealed(ctx context.Context) (bool, error)
}

// ballotKeys reads keys with commas between them, and gives their public halves too.
func ballotKeys(text string) (keys []seal.Key, publics []string, _ error) {
	for one := range strings.SplitSeq(text, ",") {
		key, err := hex.DecodeString(strings.TrimSpace(one))
		if err != nil || len(key) != len(seal.Key{}) {
			return nil, nil, errors.New("GONGZHI_BALLOT_KEY 须为 64 位十六进制数；有几个的，用逗号分隔")
		}
		public, err := seal.Key(key).Verifier("gongzhi")
		if err != nil {
			return nil, nil, err
		}
		keys, publics = append(keys, seal.Key(key)), append(publics, public)
	}
	return keys, publics, nil
}

var errOtherBallotKey = errors.New("表决密钥不是这个数据库用的那一个：名单上的人打不开，已发出的口令会全部失效，检查点也接不上。" +
	"请从备份恢复原来的密钥（ballot.key 或 GONGZHI_BALLOT_KEY）再启动；更换过的，新的写在前，用过的都写在逗号后面（ballot.key_wrong）")

// ballotSecret gives the secrets of the installation, from the setting or from its file, which is created once. A database that has
// something sealed, or has changed its secret, asks for every one that has written.
func ballotSecret(ctx context.Context, cfg Config, s secrets) (ring seal.Ring, _ error) {
	first, isKnown, err := s.Setting(ctx, ballotSetting)
	if err != nil {
		return ring, err
	}
	_, changed, err := s.Setting(ctx, ballotSetting+".2")
	if err != nil {
		return ring, err
	}
	sealed, err := s.HasSealed(ctx)
	if err != nil {
		return ring, err
	}
	text := cfg.BallotKey
	if text == "" {
		if text, err = ballotFile(cfg.BallotKeyFile, sealed || changed); err != nil {
			return ring, err
		}
	}
	keys, publics, err := ballotKeys(text)
	if err != nil {
		return ring, err
	}
	at := slices.Index(publics, first)
	if at < 0 {
		if isKnown && (sealed || changed) {
			return ring, errOtherBallotKey
		}
		if at, err = 0, s.SaveSetting(ctx, ballotSetting, publics[0]); err != nil {
			return ring, err
		}
	}
	return seal.Ring{Keys: keys, First: keys[at]}, hasAllThatWrote(ctx, ballotSetting, publics, s, errOtherBallotKey)
}

// ballotFile reads the file of the secret, or creates it where nothing is sealed yet.
func ballotFile(name string, sealed bool) (string, error) {
	b, err := os.ReadFile(name)
	switch {
	case err == nil:
		return strings.TrimSpace(string(b)), nil
	case !errors.Is(err, fs.ErrNotExist):
		return "", fmt.Errorf("表决密钥：%w", err)
	case sealed:
		return "", fmt.Errorf("数据库里已有表决、选民名单或者响应文件，但是找不到表决密钥 %s。没有它，口令、假名和检查点都不能再用，名单上的人和响应文件打不开。请从备份恢复这个文件再启动（ballot.key_missing）", name)
	}
	key := make([]byte, len(seal.Key{}))
	_, _ = rand.Read(key) // never fails
	text := hex.EncodeToString(key)
	return text, keep(name, text)
}

// keep writes the secret where nobody else reads it. It is there whole or not at all, and on disk before the first code is made with it.
func keep(name, text string) error {
	unfinished := name + ".new"
	f, err := os.OpenFile(unfinished, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return fmt.Errorf("表决密钥：%w", err)
	}
	_, err = f.WriteString(text + "\n")
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return fmt.Errorf("表决密钥：%w", err)
	}
	return errors.Join(os.Rename(unfinished, name), syncFolderOf(name))
}
