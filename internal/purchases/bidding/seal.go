package bidding

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"

	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure"
)

// Key encrypts offers at rest, so that the database or a copy of it reveals neither what was offered nor by whom.
type Key seal.Key

// Keys returns the key of a purchase, which stays that of its filing across key rotations. For the empty number it
// returns the key that all purchases share for the blob keys of files.
type Keys interface {
	Of(ctx context.Context, number string) (Key, error)
}

// Of implements Keys with one fixed key: it returns k for every purchase.
func (k Key) Of(context.Context, string) (Key, error) { return k, nil }

// NewKey derives the key of offers from the key of a case.
func NewKey(secret [32]byte) Key { return Key(seal.Key(secret).For("gongzhi offers 1")) }

// derive returns a subkey for one purpose within one round. who is a supplier's id, or "" for a key of the whole round.
func (k Key) derive(r Round, purpose, who string) seal.Key {
	if r.Final > 0 {
		purpose = fmt.Sprintf("final %d %s", r.Final, purpose)
	}
	return seal.Key(k).For(fmt.Sprintf("%s %q %d %q", purpose, r.Case, r.No, who))
}

// pseudonym returns the keyed hash that stands for a supplier in the stored data of round r. who is the supplier's id;
// with "" the hash stands for the round itself. Pseudonyms of two purchases cannot be linked.
func (k Key) pseudonym(r Round, who string) string {
	name := k.derive(r, "name", who)
	return hex.EncodeToString(name[:16])
}

// MessageAlias returns a supplier's pseudonym in the message about one event. It cannot be joined with an offer
// or another message.
func (k Key) MessageAlias(seq int64, supplier string) string {
	alias := seal.Key(k).For(fmt.Sprintf("message %d %q", seq, supplier))
	return hex.EncodeToString(alias[:16])
}

func (k Key) roundCipher(r Round) seal.Lock { return k.derive(r, "seal", "").Lock() }

// decrypt decrypts data of round r. owner is the label with which the data was sealed; a mismatch or damage
// gives CodeBroken.
func (k Key) decrypt(r Round, owner string, sealed []byte) ([]byte, error) {
	content, ok := k.roundCipher(r).Open(owner, sealed)
	if !ok {
		return nil, undecryptableError()
	}
	return content, nil
}

func undecryptableError() error {
	return procedure.Errorf(procedure.Conflict, CodeBroken,
		"有一份响应文件无法开启：该文件已在数据库中被改动，或系统密钥已更换。请联系系统管理员对照备份核对（政府采购法第四十二条：采购文件不得变造）。")
}

// paddingBlock is the block size to which an offer is padded, so that its length does not reveal an extra
// digit of the price.
const paddingBlock = 1024

func (k Key) encryptOffer(r Round, bidder string, o Offer) ([]byte, error) {
	text, err := json.Marshal(o)
	if err != nil {
		return nil, fmt.Errorf("encode an offer: %w", err)
	}
	return k.roundCipher(r).Seal(bidder, padToBlock(text)), nil
}

func padToBlock(text []byte) []byte {
	return append(text, bytes.Repeat([]byte(" "), paddingBlock-len(text)%paddingBlock)...)
}

func (k Key) decryptOffer(r Round, bidder string, sealed []byte) (o Offer, err error) {
	text, err := k.decrypt(r, bidder, sealed)
	if err != nil {
		return o, err
	}
	if err := json.Unmarshal(text, &o); err != nil {
		return o, fmt.Errorf("decode an offer: %w", err)
	}
	o.Fingerprint = Fingerprint(sealed)
	return o, nil
}

// Fingerprint returns the hash of an encrypted offer. It reveals nothing of the content, and changes if
// the ciphertext does.
func Fingerprint(sealed []byte) string {
	sum := sha256.Sum256(sealed)
	return hex.EncodeToString(sum[:16])
}
