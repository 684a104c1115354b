package programme

import "gongzhi/internal/procedure"

// EarlierElections is the only way in which an earlier version of a programme differs: it opens its elections in that
// version. A programme's own steps have never changed. Because it passes its version on, it has as many versions as
// whichever of the two kinds of election has more.
const EarlierElections procedure.Difference = "earlier elections"

var versions = procedure.Versions{{EarlierElections}, {EarlierElections}, {EarlierElections}}

// declareVersion changes today's declaration into that of an earlier version, whose elections have no clerks.
func declareVersion(p *procedure.Procedure) { p.Clerks = procedure.Clerking{} }

// partyVersion returns the version in which a programme opens the Party's elections, which have fewer versions:
// versions 2 and 3 both open them in version 2.
func partyVersion(own procedure.StepsVersion) procedure.StepsVersion {
	if own >= 3 {
		return own - 1
	}
	return own
}
