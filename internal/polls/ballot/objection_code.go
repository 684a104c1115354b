package ballot

// ObjectionCode returns the code with which an objector reads the answer to the objection with an id: 60 bits, as 12
// characters in groups of four. The id itself would not do, since everybody who sees the case can list it.
func (s Secret) ObjectionCode(number, id string) string {
	c := crockford.EncodeToString(s.deriver().Derive("objection", number, id)[:10])
	return c[:4] + "-" + c[4:8] + "-" + c[8:12]
}
