package programme

import (
	"gongzhi/procedure"
	"gongzhi/procedure/party"
)

// EarlierElections is how an earlier version differs: it opens the elections in that version. A programme's own steps
// have never changed. It hands its version to the elections, so its list is as long as the longer of theirs.
const EarlierElections procedure.Difference = "earlier elections"

var versions = procedure.Versions{{EarlierElections}, {EarlierElections}}

// partyVersion returns the version in which a programme opens the Party's elections, which have fewer versions.
func partyVersion(own procedure.StepsVersion) procedure.StepsVersion {
	return min(own, party.Procedure().Versions().Latest())
}
