package consent

import "gongzhi/procedure"

// declareEarlierDecisions gives an earlier version its stages of the advice, the witness and the objections.
func declareEarlierDecisions(p *procedure.Procedure) {}
