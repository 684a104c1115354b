package polling

import "gongzhi/procedure"

// Dispute is the answer of a witness who disagrees with the count. It is an objection to the result, on which the
// street rules.
const Dispute procedure.Answer = "dispute"
