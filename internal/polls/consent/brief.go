package consent

// The lists of fields that the tasks of several stages show: see procedure.Stage.Shows.
var (
	proposalFields = []string{
		"question", "effect", "cost", "rule", "proposer", "committee", "petition_heads", "petition_all_heads",
		"petition_area", "petition_all_area", "proposal",
	}
	adoptedFields = []string{"question", "effect", "cost"}
)

// approvalFormFields are the fields that the approval form (审批表) prints.
var approvalFormFields = []string{
	"estate", "title", "question", "effect", "cost", "rule", "counting", "silent", "proposer", "proposal",
}
