package purchases

// What the external tests of this package need of its internals.

const (
	MaxRegistered      = maxRegistered
	MaxRegisteredDaily = maxRegisteredDaily
	MaxSent            = maxSentCodes
	PlainSupplier      = plainSupplierCookie
	SentFor            = sentCodeLifetime
	SupplierIdle       = supplierIdle
)

// AnswerLast has what is done after an answer be done before it.
func (s *Service) AnswerLast() { s.runInBackground = func(f func()) { f() } }
