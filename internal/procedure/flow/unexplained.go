package flow

// warnAboutUnexplainedRefusals warns of each end at which a resident is turned down without learning why. He reads only
// letters and the opinions of answers that are told to him.
func (c *checker) warnAboutUnexplainedRefusals() {
	if !c.d.Public {
		return
	}

	expanded := c.d.Expand() // its answers lead to an end's letter, and it has those of the hearings
	for _, l := range c.d.Lines() {
		refusesUntold := func(a Answer) bool { return a.Means == MeansRefusal && a.Then == l.Name && !a.Told }
		if l.End != nil && l.End.turnsDown() && expanded.hasAnswer(refusesUntold) {
			c.locateAtLine(*l)
			c.addWarning("refusal.unexplained", "居民看不到不予批准的理由和救济途径。请勾选「书面告知申请人」")
		}
	}
}
