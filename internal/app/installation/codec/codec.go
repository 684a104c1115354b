// Package codec encrypts the payloads that go through Temporal.
package codec

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	commonpb "go.temporal.io/api/common/v1"
	"go.temporal.io/sdk/converter"
	"go.temporal.io/sdk/temporal"
	"google.golang.org/protobuf/proto"
)

const encoding = "binary/gongzhi-aes-gcm"

// Sealer encrypts payloads with AES-256-GCM, so that access to the engine's database does not reveal a case.
type Sealer struct {
	keys map[string]cipher.AEAD // by id, so that a wrong key is told apart from a broken payload
	ID   string                 // the id of the key that encrypts
}

// ParseKey reads one key of 64 hexadecimal digits.
func ParseKey(text string) ([]byte, error) {
	key, err := hex.DecodeString(strings.TrimSpace(text))
	if err != nil || len(key) != 32 {
		return nil, errors.New("GONGZHI_PAYLOAD_KEY 须为 64 位十六进制数；有几个的，用逗号分隔")
	}
	return key, nil
}

// NewSealer returns a Sealer for comma-separated keys. The first key encrypts, and all decrypt.
func NewSealer(keys string) (*Sealer, error) {
	s := &Sealer{keys: map[string]cipher.AEAD{}}
	for _, text := range slices.Backward(strings.Split(keys, ",")) {
		key, err := ParseKey(text)
		if err != nil {
			return nil, err
		}
		block, err := aes.NewCipher(key)
		if err != nil {
			return nil, err
		}
		sum := sha256.Sum256(key)
		s.ID = hex.EncodeToString(sum[:4])
		if s.keys[s.ID], err = cipher.NewGCM(block); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// Encode encrypts each payload with the current key, and names that key in the metadata. It implements
// converter.PayloadCodec.
func (s *Sealer) Encode(in []*commonpb.Payload) ([]*commonpb.Payload, error) {
	out, aead := make([]*commonpb.Payload, len(in)), s.keys[s.ID]
	for i, p := range in {
		plain, err := proto.Marshal(p)
		if err != nil {
			return nil, err
		}
		nonce := make([]byte, aead.NonceSize())
		_, _ = rand.Read(nonce) // never fails
		out[i] = &commonpb.Payload{
			Metadata: map[string][]byte{converter.MetadataEncoding: []byte(encoding), "key": []byte(s.ID)},
			Data:     aead.Seal(nonce, nonce, plain, []byte(s.ID)),
		}
	}
	return out, nil
}

// Decode decrypts each payload with the key that it names, and passes plain ones through. It implements
// converter.PayloadCodec.
func (s *Sealer) Decode(in []*commonpb.Payload) ([]*commonpb.Payload, error) {
	out := make([]*commonpb.Payload, len(in))
	for i, p := range in {
		if !IsEncrypted(p) {
			out[i] = p
			continue
		}

		id := p.Metadata["key"]
		aead, has := s.keys[string(id)]
		if !has {
			return nil, fmt.Errorf("payload is encrypted with key %s, this program has %s", id, s.ID)
		}

		n := aead.NonceSize()
		if len(p.Data) < n {
			return nil, errors.New("payload is too short")
		}
		plain, err := aead.Open(nil, p.Data[:n], p.Data[n:], id)
		if err != nil {
			return nil, fmt.Errorf("payload: %w", err)
		}

		out[i] = new(commonpb.Payload)
		if err := proto.Unmarshal(plain, out[i]); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// Converters returns the data and failure converters that client, worker and replayer must share. With no key,
// which suits only a client that writes no payload, they do not encrypt.
func Converters(key string) (converter.DataConverter, converter.FailureConverter, error) {
	if key == "" {
		return panickingConverter{
			DataConverter: converter.GetDefaultDataConverter(),
		}, temporal.GetDefaultFailureConverter(), nil
	}

	s, err := NewSealer(key)
	if err != nil {
		return nil, nil, err
	}
	data := panickingConverter{DataConverter: converter.NewCodecDataConverter(converter.GetDefaultDataConverter(), s)}
	failure := temporal.NewDefaultFailureConverter(temporal.DefaultFailureConverterOptions{
		DataConverter:          data,
		EncodeCommonAttributes: true,
	})
	return data, failure, nil
}

// IsEncrypted reports whether a Sealer has encrypted a payload.
func IsEncrypted(p *commonpb.Payload) bool {
	return string(p.GetMetadata()[converter.MetadataEncoding]) == encoding
}
