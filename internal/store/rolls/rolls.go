// Package rolls encrypts and searches the personal data on rolls, which are the voter lists of polls and elections.
package rolls

import (
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"fmt"

	"gongzhi/internal/platform/seal"
)

// Roll encrypts and decrypts the personal data of one roll.
type Roll struct {
	number string
	ring   seal.Ring
	lock   seal.Lock
}

// Seal encrypts the JSON of a value. whose identifies its row within the roll.
func (r Roll) Seal(whose string, v any) (string, error) {
	text, err := json.Marshal(v)
	if err != nil {
		return "", fmt.Errorf("encode %T: %w", v, err)
	}
	return r.lock.SealColumn(whose, text), nil
}

// SealText is Seal for a value that is already encoded.
func (r Roll) SealText(whose, text string) string { return r.lock.SealText(whose, text) }

// OpenText decrypts a result of SealText.
func (r Roll) OpenText(whose, sealed string) (string, error) {
	text, ok := r.lock.OpenText(whose, sealed)
	if !ok {
		return "", r.errUndecryptable(whose)
	}
	return text, nil
}

// Open decrypts and decodes a result of Seal.
func Open[V any](r Roll, whose, sealed string) (V, error) {
	var v V
	err := r.OpenInto(&v, new([]byte), whose, sealed)
	return v, err
}

// OpenInto is Open for many values in turn: it decodes into v, and reuses the buffer room.
func (r Roll) OpenInto(v any, room *[]byte, whose, sealed string) error {
	text, ok := r.lock.OpenColumn(room, whose, sealed)
	if !ok {
		return r.errUndecryptable(whose)
	}
	if err := jsonv2.Unmarshal(text, v); err != nil {
		return fmt.Errorf("decode %T: %w", v, err)
	}
	return nil
}

// Reseal decrypts a value, applies a change and encrypts the result.
func Reseal[V any](r Roll, whose, sealed string, change func(V) V) (string, error) {
	v, err := Open[V](r, whose, sealed)
	if err != nil {
		return "", err
	}
	return r.Seal(whose, change(v))
}

// Erased replaces a person's text after its retention period.
const Erased = "（保存期满，已删除）"

// EncryptAgent encrypts the name of a voter's proxy deterministically, so that the rows with the same proxy can be
// found under one key. The empty name stays empty.
func (r Roll) EncryptAgent(name string) string {
	if name == "" {
		return ""
	}
	return r.ring.Keys[0].For("agents").SealSame(name)
}

// DecryptAgent reverses EncryptAgent.
func (r Roll) DecryptAgent(sealed string) (string, error) {
	if sealed == "" {
		return "", nil
	}
	name, ok := r.ring.Lock("agents").OpenText("", sealed)
	if !ok {
		return "", r.errUndecryptable("an agent")
	}
	return name, nil
}

func (r Roll) errUndecryptable(whose string) error {
	return fmt.Errorf("%s on the roll of %s cannot be opened: it was changed, or sealed with another key",
		whose, r.number)
}

// Name returns the digest of a person's name under the roll's current key. Rows store it, to be found by name.
func (r Roll) Name(name string) string { return nameDigest(r.ring.Keys[0], name) }

// Names returns the digest of a name under the current and each former key, to find rows written under any of them.
func (r Roll) Names(name string) (all []string) {
	for _, k := range r.ring.Keys {
		all = append(all, nameDigest(k, name))
	}
	return all
}

func nameDigest(k seal.Key, name string) string {
	return fmt.Sprintf("%x", k.Digest("name " + name)[:16])
}
