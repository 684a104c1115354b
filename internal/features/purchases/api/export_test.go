package api

// What the external tests of this package need of its internals.

const (
	MaxRegistered      = maxRegistered
	MaxRegisteredDaily = maxRegisteredDaily
	MaxSent            = maxSent
	PlainSupplier      = plainSupplier
	SentFor            = sentFor
	SupplierIdle       = supplierIdle
)

// AnswerLast has what is done after an answer be done before it.
func (s *Service) AnswerLast() { s.aside = func(f func()) { f() } }
