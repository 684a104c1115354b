package consent

// DescribeApproval says what a vote that has passed allows. Only a rule of article 278 of the Civil Code is sure to be
// the decision of owners that building works may need.
func (f Facts) DescribeApproval() string {
	switch {
	case f.IsResidentsVote():
		return "表决通过；涉及业主共同决定事项的，开工前须另行组织业主表决"
	case !f.Rule.Art278:
		return "表决通过；未达到《民法典》第二百七十八条比例的，开工前须另行表决"
	}
	return "表决通过，项目可以启动"
}
