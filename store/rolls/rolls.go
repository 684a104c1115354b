// Package rolls seals the people on the rolls of votes and of elections, and finds them all the same.
package rolls

import (
	"encoding/json"
	"fmt"

	jsonv2 "github.com/go-json-experiment/json"

	"gongzhi/internal/platform/seal"
)

// Roll seals what lies on one roll.
type Roll struct {
	number string
	ring   seal.Ring
	lock   seal.Lock
}

// Seal seals a value for a row. Whose it is names the row within the roll.
func (r Roll) Seal(whose string, v any) (string, error) {
	text, err := json.Marshal(v)
	if err != nil {
		return "", fmt.Errorf("encode %T: %w", v, err)
	}
	return r.lock.SealColumn(whose, text), nil
}

// SealText seals what is encoded already.
func (r Roll) SealText(whose, text string) string { return r.lock.SealText(whose, text) }

// OpenText opens what SealText gives.
func (r Roll) OpenText(whose, sealed string) (string, error) {
	text, ok := r.lock.OpenText(whose, sealed)
	if !ok {
		return "", r.strange(whose)
	}
	return text, nil
}

// Open opens what Seal gives.
func Open[V any](r Roll, whose, sealed string) (V, error) {
	var v V
	err := r.OpenInto(&v, new([]byte), whose, sealed)
	return v, err
}

// OpenInto is Open for whoever opens many, one after the other in the same room.
func (r Roll) OpenInto(v any, room *[]byte, whose, sealed string) error {
	text, ok := r.lock.OpenColumn(room, whose, sealed)
	if !ok {
		return r.strange(whose)
	}
	if err := jsonv2.Unmarshal(text, v); err != nil {
		return fmt.Errorf("decode %T: %w", v, err)
	}
	return nil
}

// Reseal seals what a change makes of a sealed value.
func Reseal[V any](r Roll, whose, sealed string, change func(V) V) (string, error) {
	v, err := Open[V](r, whose, sealed)
	if err != nil {
		return "", err
	}
	return r.Seal(whose, change(v))
}

// Erased stands where somebody's words were.
const Erased = "（保存期满，已删除）"

// Agent seals who votes for somebody: under one key the same name is the same in each row, by which those are found whom one person
// represents. Nobody is nobody.
func (r Roll) Agent(name string) string {
	if name == "" {
		return ""
	}
	return r.ring.Keys[0].For("agents").SealSame(name)
}

// OpenAgent opens what Agent gives.
func (r Roll) OpenAgent(sealed string) (string, error) {
	if sealed == "" {
		return "", nil
	}
	name, ok := r.ring.Lock("agents").OpenText("", sealed)
	if !ok {
		return "", r.strange("an agent")
	}
	return name, nil
}

func (r Roll) strange(whose string) error {
	return fmt.Errorf("%s on the roll of %s cannot be opened: it was changed, or sealed with another key", whose, r.number)
}

// Name stands for a name, to find it again.
func (r Roll) Name(name string) string { return nameDigest(r.ring.Keys[0], name) }

// Names returns what Name gives under each key: a row has one of them.
func (r Roll) Names(name string) (all []string) {
	for _, k := range r.ring.Keys {
		all = append(all, nameDigest(k, name))
	}
	return all
}

func nameDigest(k seal.Key, name string) string {
	return fmt.Sprintf("%x", k.Digest("name " + name)[:16])
}
