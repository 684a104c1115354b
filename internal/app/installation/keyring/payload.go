package keyring

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"strings"

	commonpb "go.temporal.io/api/common/v1"

	"gongzhi/internal/app/installation/codec"
)

// PayloadSetting keeps the fingerprint of the key of payloads. A program with another one, or without, could read no
// case, and no other program could read what it writes. Keys that have written later are kept under the same name with
// .2, .3 and so on.
const PayloadSetting = "payload.key"

// The refusals of payload keys that lack one which has written.
var (
	ErrNoPayloadKey = errors.New("这个数据库的办件在流程引擎里是用 GONGZHI_PAYLOAD_KEY 加密的，而本程序没有设置它。" +
		"请把原来的密钥写进 GONGZHI_PAYLOAD_KEY 再启动，server 和 worker 须相同。确实丢了的，见命令 key give-up payload（payload.key_missing）")
	ErrOtherPayloadKey = errors.New(
		"GONGZHI_PAYLOAD_KEY 不是这个数据库用的那一个：在办的办件读不出来，新的办件别的程序也读不出。" +
			"请改用原来的密钥再启动；更换过的，新的写在前，用过的都写在逗号后面。server 和 worker 须相同。" +
			"确实丢了的，见命令 key give-up payload（payload.key_wrong）",
	)
)

// CheckPayloadKey refuses a comma-separated list of payload keys that lacks one which the database requires, and
// stores the fingerprint of a new key. If none is stored yet, the keys must decrypt the payload of an open case,
// which input returns (nil if there is no open case). Otherwise a program that starts first with a wrong key would
// lock out the others.
func CheckPayloadKey(
	ctx context.Context, key string, s Settings, input func(context.Context) (*commonpb.Payload, error),
) error {
	kept, err := ReadFingerprints(ctx, s, PayloadSetting)
	if err != nil {
		return err
	}
	if key == "" && len(kept.Required()) > 0 {
		return ErrNoPayloadKey
	}

	if len(kept) == 0 {
		held, err := input(ctx)
		if err != nil {
			return err
		}
		if err := CheckDecrypts(key, held); err != nil {
			return err
		}
	}

	if key != "" {
		_, err = checkAndRegisterKeys(ctx, PayloadSetting, PayloadFingerprints(key), s, ErrOtherPayloadKey)
	}
	return err
}

// PayloadFingerprints returns the fingerprints of comma-separated payload keys.
func PayloadFingerprints(keys string) (prints []string) {
	for one := range strings.FieldsFuncSeq(keys, func(r rune) bool { return r == ',' }) {
		prints = append(prints, Fingerprint(one))
	}
	return prints
}

// CheckDecrypts returns an error if a payload is encrypted and the key cannot decrypt it.
func CheckDecrypts(key string, p *commonpb.Payload) error {
	switch {
	case !codec.IsEncrypted(p):
		return nil
	case key == "":
		return ErrNoPayloadKey
	}
	s, err := codec.NewSealer(key)
	if err != nil {
		return err
	}
	if _, err := s.Decode([]*commonpb.Payload{p}); err != nil {
		return ErrOtherPayloadKey
	}
	return nil
}

// Fingerprint returns a hash that identifies a payload key, or "" if the key is malformed. It does not
// reveal the 256-bit key.
func Fingerprint(key string) string {
	raw, err := codec.ParseKey(key)
	if err != nil { // checked with the settings
		return ""
	}
	sum := sha256.Sum256(append([]byte("gongzhi payload key 1 "), raw...))
	return hex.EncodeToString(sum[:16])
}
