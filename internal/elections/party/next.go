package party

// describeNext tells the user what will happen after the vote count that is entered at a stage. It returns "" for a
// stage without a count.
func (f Form) describeNext(stage string, figures map[string]int64) string {
	const recheck = "下一步：街道复核计票。"

	isRechecked := !f.Has(CountEnteredOnce)
	hasFurtherVote := stage == Runoff.Name || (stage == Refill.Name && len(f.Refill) > 0)
	if hasFurtherVote && isRechecked {
		return recheck
	}
	if stage != Assembly.Name {
		return ""
	}

	switch t := f.countVotes(figures, f.Due); {
	case !t.valid:
		return "下一步：重新召开党员大会。"
	case isRechecked:
		return recheck
	case len(t.confirm) > 0 || len(t.tied) > 0:
		return "下一步：街道认定是否当选。"
	}
	return ""
}
