package seal

import "encoding/hex"

// Ring is the secrets that an installation has had.
type Ring struct {
	Keys  []Key // the first writes, all read
	First Key   // the one with which it began
}

// Only is the ring of an installation that has never changed its secret.
func Only(k Key) Ring { return Ring{[]Key{k}, k} }

// ID names a secret without telling it. The first has none: it is older than ids.
func (r Ring) ID(k Key) string {
	if k == r.First {
		return ""
	}
	return hex.EncodeToString(k.Digest("gongzhi key id 1")[:8])
}

// Lock seals for a purpose with the secret that writes, and opens what any has sealed.
func (r Ring) Lock(purpose string) Lock {
	l := r.Keys[0].For(purpose).Lock()
	for _, k := range r.Keys[1:] {
		l.others = append(l.others, k.For(purpose).Lock().aead)
	}
	return l
}
