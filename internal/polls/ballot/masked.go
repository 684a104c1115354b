package ballot

import "gongzhi/rules/identity"

// Masked returns the poll as voters and the public read it: with the identity numbers in its typed texts masked.
func (p Poll) Masked() Poll {
	for _, text := range []*string{&p.Host, &p.Title, &p.Question, &p.Effect, &p.Cost, &p.Estate, &p.Platform} {
		*text = identity.MaskCards(*text)
	}
	return p
}
