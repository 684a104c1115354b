package programme

import "gongzhi/procedure"

// EarlierElections is how version 1 differs: it opens both elections in their version 1. A programme's own steps have
// never changed. It hands its version to the elections, so its list is as long as each of theirs.
const EarlierElections procedure.Difference = "earlier elections"

var versions = procedure.Versions{{EarlierElections}}
