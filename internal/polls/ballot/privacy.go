package ballot

import "gongzhi/internal/personal"

// A vote keeps the privacy notice that was current when its roll was frozen, because the letters print it.

// lastFormerNotice is the last version of the residents' privacy notice that names no clerk and no text message. The
// releases that stored no version with a vote showed it.
const lastFormerNotice = 4

// PrivacyVersion returns the version of the privacy notice that the voters of the poll are given.
func (p Poll) PrivacyVersion() int {
	switch {
	case p.Privacy > 0:
		return p.Privacy
	case p.Frozen:
		return lastFormerNotice
	}
	return personal.CurrentNotice(personal.Resident).Version
}

// HasFormerNotice reports whether the voters were given a privacy notice that names neither a clerk of the organiser
// nor a reminder by text message.
func (p Poll) HasFormerNotice() bool { return p.PrivacyVersion() <= lastFormerNotice }
