package app

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"strings"

	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/converter"
)

// payloadSetting keeps the fingerprint of the key of payloads. A program with another one, or without, could read no case, and no other
// program could read what it writes. Keys that have written later are kept under the same name with .2, .3 and so on.
const payloadSetting = "payload.key"

var (
	errNoPayloadKey = errors.New("这个数据库的办件在流程引擎里是加密的，而本程序没有设置 GONGZHI_PAYLOAD_KEY。" +
		"请把原来的密钥写进 GONGZHI_PAYLOAD_KEY 再启动，server 和 worker 须相同。确实丢了的，见命令 key give-up payload（payload.key_missing）")
	errOtherPayloadKey = errors.New("GONGZHI_PAYLOAD_KEY 不是这个数据库用的那一个：在办的办件读不出来，新的办件别的程序也读不出。" +
		"请改用原来的密钥再启动；更换过的，新的写在前，用过的都写在逗号后面。server 和 worker 须相同。" +
		"确实丢了的，见命令 key give-up payload（payload.key_wrong）")
)

// fingerprints keeps the fingerprint.
type fingerprints interface {
	Setting(ctx context.Context, name string) (string, bool, error)
	// KeepSetting keeps a value where there is none yet, and gives the one that is kept.
	KeepSetting(ctx context.Context, name, value string) (string, error)
}

// checkPayloadKey refuses a key that is not the installation's. Where no fingerprint is kept yet, the key has to open what the engine holds
// of an open case: otherwise a program with a wrong key that starts first would shut out all the others. input gives that, or nil.
func checkPayloadKey(ctx context.Context, key string, s fingerprints, input func(context.Context) (*commonpb.Payload, error)) error {
	kept, err := readPrints(ctx, s, payloadSetting)
	if err != nil {
		return err
	}
	if key == "" && len(kept.required()) > 0 {
		return errNoPayloadKey
	}
	if len(kept) == 0 {
		held, err := input(ctx)
		if err != nil {
			return err
		}
		if err := opens(key, held); err != nil {
			return err
		}
	}
	if key != "" {
		_, err = hasAllThatWrote(ctx, payloadSetting, payloadPrints(key), s, errOtherPayloadKey)
	}
	return err
}

// payloadPrints returns the fingerprints of keys with commas between them.
func payloadPrints(keys string) (prints []string) {
	for one := range strings.FieldsFuncSeq(keys, func(r rune) bool { return r == ',' }) {
		prints = append(prints, fingerprint(one))
	}
	return prints
}

// opens tells whether a key can read a payload.
func opens(key string, p *commonpb.Payload) error {
	switch {
	case !isSealed(p):
		return nil
	case key == "":
		return errNoPayloadKey
	}
	s, err := newSealer(key)
	if err != nil {
		return err
	}
	if _, err := s.Decode([]*commonpb.Payload{p}); err != nil {
		return errOtherPayloadKey
	}
	return nil
}

func isSealed(p *commonpb.Payload) bool {
	return string(p.GetMetadata()[converter.MetadataEncoding]) == encoding
}

// fingerprint names a key without telling it: it has 256 random bits.
func fingerprint(key string) string {
	raw, err := payloadKey(key)
	if err != nil { // checked with the settings
		return ""
	}
	sum := sha256.Sum256(append([]byte("gongzhi payload key 1 "), raw...))
	return hex.EncodeToString(sum[:16])
}
