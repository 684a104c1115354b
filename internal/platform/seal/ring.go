package seal

import "encoding/hex"

// Ring is a key ring: the installation's current secret and those from before a key rotation.
type Ring struct {
	Keys  []Key // the first encrypts; all decrypt
	First Key   // the original secret
	// HasLost says that the ring has every key but those that were given up. What it cannot decrypt is then lost.
	HasLost bool
}

// SingleKeyRing returns a ring whose only key is k, as in an installation that has never rotated its secret.
func SingleKeyRing(k Key) Ring { return Ring{Keys: []Key{k}, First: k} }

// ID returns an identifier of k that does not reveal it. The identifier of r.First, the original secret, is "": it
// predates key ids.
func (r Ring) ID(k Key) string {
	if k == r.First {
		return ""
	}
	return hex.EncodeToString(k.Digest("gongzhi key id 1")[:8])
}

// For returns a ring of the keys derived from r's for one purpose. The result has no First.
func (r Ring) For(purpose string) (derived Ring) {
	for _, k := range r.Keys {
		derived.Keys = append(derived.Keys, k.For(purpose))
	}
	return derived
}

// Cipher returns a Lock that encrypts with the current key and decrypts with any key of the ring.
func (r Ring) Cipher() Lock {
	l := r.Keys[0].Lock()
	for _, k := range r.Keys[1:] {
		l.others = append(l.others, k.Lock().aead)
	}
	return l
}

// Lock returns a cipher whose keys are derived from the ring's for one purpose.
func (r Ring) Lock(purpose string) Lock { return r.For(purpose).Cipher() }
