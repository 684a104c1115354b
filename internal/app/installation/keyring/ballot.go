package keyring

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

	"gongzhi/internal/platform/durable"
	"gongzhi/internal/platform/seal"
	"gongzhi/internal/store/stores"
)

// BallotSetting stores the public key of the ballot key, as its fingerprint. With another ballot key, every voting code
// that was handed out would be invalid, and no checkpoint would match the earlier ones.
const BallotSetting = "ballot.key"

// ParseBallotKeys parses comma-separated keys, and returns them with their public keys.
func ParseBallotKeys(text string) (keys []seal.Key, publics []string, _ error) {
	for one := range strings.SplitSeq(strings.ReplaceAll(text, "，", ","), ",") {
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

// ErrOtherBallotKey means that the given ballot keys lack one that has encrypted data.
var ErrOtherBallotKey = errors.New(
	"表决密钥不是这个数据库用的那一个：名单上的人和附件打不开，已发出的口令会全部失效，检查点也接不上。" +
		"请从备份恢复原来的密钥（ballot.key 或 GONGZHI_BALLOT_KEY）再启动；更换过的，新的写在前，用过的都写在逗号后面。" +
		"确实丢了的，见命令 key give-up ballot（ballot.key_wrong）",
)

func errNoBallotKey(file string) error {
	return fmt.Errorf(
		"这个数据库用过表决密钥，但是找不到 %s，也没有设置 GONGZHI_BALLOT_KEY。没有它，口令、假名和检查点都不能再用，名单上的人、附件和在办的办件都打不开。"+
			"请从备份恢复这个文件再启动；确实丢了的，见命令 key give-up ballot（ballot.key_missing）",
		file,
	)
}

// OpenRing returns the ballot key ring from GONGZHI_BALLOT_KEY or else the key file, which it creates on first use. It
// fails if a used key is missing and neither given up nor retired. It stores the fingerprint of the encrypting key
// (listed first) if that key is new.
func OpenRing(ctx context.Context, k Keys, s Settings) (ring seal.Ring, _ error) {
	keys, publics, err := ReadBallotKeys(k)
	if err == nil && keys == nil {
		keys, publics, err = createBallotKeyFile(ctx, k.BallotKeyFile, s)
	}
	if err != nil {
		return ring, err
	}
	if err := checkOverriddenFile(ctx, k, s); err != nil {
		return ring, err
	}
	kept, err := checkAndRegisterKeys(ctx, BallotSetting, publics, s, ErrOtherBallotKey)
	return BuildRing(keys, publics, kept), err
}

// checkOverriddenFile returns an error if GONGZHI_BALLOT_KEY lacks a required key that is in the key file,
// which it overrides.
func checkOverriddenFile(ctx context.Context, k Keys, s Settings) error {
	if k.BallotKey == "" {
		return nil
	}

	kept, err := ReadFingerprints(ctx, s, BallotSetting)
	if err != nil {
		return err
	}
	given, err := BallotFingerprints(k)
	if err != nil {
		return err
	}

	inFile, _ := BallotFingerprints(Keys{BallotKeyFile: k.BallotKeyFile}) // an unreadable file offers no key
	if !slices.ContainsFunc(kept.MissingIndexes(given), func(i int) bool { return slices.Contains(inFile, kept[i]) }) {
		return nil
	}
	return fmt.Errorf("设置了 GONGZHI_BALLOT_KEY 就不读 %s，而这个数据库要用的表决密钥正在这个文件里，没有丢失。"+
		"请去掉这项设置；要更换密钥的，把文件的内容写在新密钥的逗号后面（ballot.key_wrong）", k.BallotKeyFile)
}

// BuildRing returns a ring of keys plus the retired keys that they decrypt. publics are the fingerprints of keys, and
// kept the stored ones. The ring is empty unless keys has the oldest required key. Ring.First is the database's first
// key or, if that key is unavailable, a derived substitute.
func BuildRing(keys []seal.Key, publics []string, kept Prints) seal.Ring {
	required := kept.Required()
	if len(required) == 0 || !slices.Contains(publics, required[0]) {
		return seal.Ring{}
	}

	keys, publics = WithRetired(keys, publics, kept)
	var oldest seal.Key
	place := 0
	for i, one := range slices.Backward(kept) {
		if public, _, _ := ParseRetired(one); slices.Contains(publics, public) { // never one that was given up
			oldest, place = keys[slices.Index(publics, public)], i
		}
	}

	isLost := func(one string) bool {
		public, isGivenUp := strings.CutPrefix(one, givenUpPrefix)
		return isGivenUp && !slices.Contains(publics, public)
	}
	hasLost := slices.ContainsFunc(kept, isLost) && kept.MissingIndexes(publics) == nil

	if place == 0 {
		return seal.Ring{Keys: keys, First: oldest, HasLost: hasLost}
	}

	// The first key was given up. No other may take its place, because cases name the others by ids that the
	// first does not have.
	substitute := oldest.For("gongzhi substitute for the first key 1")
	return seal.Ring{Keys: append(keys, substitute), First: substitute, HasLost: hasLost}
}

// ReadBallotKeys returns the ballot keys and their public keys from k.BallotKey, or else k.BallotKeyFile. Without
// either it returns nil.
func ReadBallotKeys(k Keys) (keys []seal.Key, publics []string, _ error) {
	if k.BallotKey != "" {
		return ParseBallotKeys(k.BallotKey)
	}

	text, err := os.ReadFile(k.BallotKeyFile)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil, nil
	case err != nil:
		return nil, nil, fmt.Errorf("表决密钥：%w", err)
	}

	if keys, publics, err = ParseBallotKeys(string(text)); err != nil {
		return nil, nil, fmt.Errorf("%s 已经损坏，请从备份恢复；确实丢了的，把它移走，再看命令 key give-up ballot：%w",
			k.BallotKeyFile, err)
	}
	return keys, publics, nil
}

// BallotFingerprints returns the public keys of the ballot keys that ReadBallotKeys finds. They serve as the
// keys' fingerprints.
func BallotFingerprints(k Keys) ([]string, error) {
	_, publics, err := ReadBallotKeys(k)
	return publics, err
}

// createBallotKeyFile generates a ballot key, writes it to a file and returns it. It refuses if the database
// requires an earlier key.
func createBallotKeyFile(ctx context.Context, file string, s Settings) (keys []seal.Key, publics []string, _ error) {
	kept, err := ReadFingerprints(ctx, s, BallotSetting)
	if err != nil {
		return nil, nil, err
	}
	if len(kept.Required()) > 0 {
		return nil, nil, errNoBallotKey(file)
	}
	key := make([]byte, len(seal.Key{}))
	_, _ = rand.Read(key) // never fails
	text := hex.EncodeToString(key)
	if err := durable.WriteFile(file, []byte(text+"\n"), 0o600); err != nil {
		return nil, nil, fmt.Errorf("表决密钥：%w", err)
	}
	return ParseBallotKeys(text)
}

// Unlock gives the store the ballot key ring, so that it can decrypt. It returns false if k lacks the oldest required
// key. It creates no key and stores no fingerprint.
func Unlock(ctx context.Context, s *stores.Store, k Keys) (unlocked bool, _ error) {
	keys, publics, err := ReadBallotKeys(k)
	if err != nil {
		return false, err
	}
	kept, err := ReadFingerprints(ctx, s, BallotSetting)
	if err != nil {
		return false, err
	}
	ring := BuildRing(keys, publics, kept)
	if len(ring.Keys) == 0 {
		return false, nil
	}
	s.Unlock(ring)
	return true, nil
}
